/**
 * Checkers of locks, keys, job queues and rate limits. Each is unknown if the history shows too
 * little.
 *
 * <p><b>Format.</b> {@code acquire → {"token"}} and {@code release}. {@code add → {"revision"}}
 * increments a counter, and {@code read → {"value"}} is each node's final read. {@code watch
 * {"after"} → {"revisions","up_to"}} is one poll of a watcher. {@code enqueue {"payload"}} and
 * {@code complete {"payload"}} are for jobs, and {@code drain} marks the empty queue. {@code permit
 * {"per_second"} → {"granted"}} requests a permit. {@code signed {"at","node","since"}} is an
 * action of a leader, with {@code "of"} if there are several subjects. {@code counted
 * {"at","of","took","count"}} is an acknowledged increment.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.coordination.checkers;

import org.apiguardian.api.API;
