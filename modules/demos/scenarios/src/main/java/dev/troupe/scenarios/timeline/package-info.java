/**
 * The faults in a history, as the ground truth for other checkers. {@link
 * dev.troupe.scenarios.timeline.FaultTimeline} replays them.
 *
 * <p><b>Format.</b> {@code fault} has {@code {"at":1000000,"what":"paused","node":"node-1"}}.
 * {@code what} is {@code crashed}, {@code started} (a new incarnation), {@code up} (reachable
 * again), {@code paused}, {@code resumed} or {@code link}. A link has {@code to} and {@code rule};
 * only {@code pass} and {@code slow} deliver messages, and {@code slow} has {@code latency-ms} and
 * {@code jitter-ms}. {@code machine} with {@code {"slack-ms":2000}} is the extra delay to tolerate
 * if processes share a machine. {@code at} is in microseconds since the fault-free start, and is
 * never later than the time of recording.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.timeline;

import org.apiguardian.api.API;
