/**
 * Checkers of failure detectors: completeness and accuracy (Chandra and Toueg, JACM 1996), with
 * time bounds.
 *
 * <ul>
 *   <li>{@link dev.troupe.scenarios.heartbeat.checkers.NobodyFailedNeedlessly} and {@link
 *       dev.troupe.scenarios.heartbeat.checkers.NobodySuspectedNeedlessly}: live peers are not
 *       accused.
 *   <li>{@link dev.troupe.scenarios.heartbeat.checkers.TheDeadAreFound}: crashes are detected in
 *       time.
 *   <li>{@link dev.troupe.scenarios.heartbeat.checkers.EvictionsAreCapped}: an isolated observer
 *       does not evict all its peers.
 *   <li>{@link dev.troupe.scenarios.heartbeat.checkers.NoFlapping}: latency alone does not cause
 *       repeated suspicion.
 *   <li>{@link dev.troupe.scenarios.heartbeat.checkers.AllHealthyInTheEnd}: verdicts recover after
 *       the faults heal.
 * </ul>
 *
 * <p>{@code Silence} computes from the recorded faults an upper bound on how long an observer had
 * received nothing from a peer. Verdicts are compared with that, never with another detector.
 * {@code DetectorBounds} has the times of the default profile.
 *
 * <p><b>Format.</b> {@code verdict} has {@code {"at":1200000,"node":"node-2","peer":"node-1",
 * "from":"healthy","to":"suspect"}}. {@code peers} with {@code {"node":"node-1"}} is read at the
 * start and the end, and returns {@code {"levels":{"node-2":"healthy"}}}. Faults are recorded as in
 * {@link dev.troupe.scenarios.timeline}.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.heartbeat.checkers;

import org.apiguardian.api.API;
