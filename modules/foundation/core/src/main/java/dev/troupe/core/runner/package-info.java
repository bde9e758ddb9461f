/**
 * Runs the application's code: steps, jobs, sends, view events, and work under a lock.
 *
 * <p><b>Problem.</b> That code blocks, hangs and succeeds late. In an actor it stalls unrelated
 * work, and a timeout that drops the call repeats its effect.
 *
 * <p><b>Guarantees</b> of a {@link dev.troupe.core.runner.Runner}:
 *
 * <ul>
 *   <li>Each attempt has a thread, whose MDC names it. In a simulation it blocks in simulated time.
 *   <li>A call is <i>open</i> until its function has returned and its stage has completed. Open
 *       calls are limited, and an item has at most one. Waiting uses none of the timeout.
 *   <li>A step, job or send also awaits the stages of Troupe that it drops, and fails with them.
 *   <li>The timeout interrupts the thread, but the call stays open, and its real outcome is
 *       reported. A stage is never cancelled: that would hide its outcome and not stop its work.
 *   <li>A call that stays open long after its timeout is <i>abandoned</i>, with an error in the
 *       log. It then holds neither its permit nor its item.
 * </ul>
 *
 * <p>Nothing is persisted. Retries are the caller's decision, by {@link
 * dev.troupe.core.extension.FailureKind}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.core.runner;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
