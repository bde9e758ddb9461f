/**
 * Checkers of gossip membership, after epidemic algorithms (Demers et al., PODC 1987) and SWIM
 * (Das, Gupta and Motivala, DSN 2002).
 *
 * <ul>
 *   <li>{@link dev.troupe.scenarios.gossip.checkers.EveryRumourArrives}: updates reach all nodes in
 *       time.
 *   <li>{@link dev.troupe.scenarios.gossip.checkers.OnlyItself}: no update is forged.
 *   <li>{@link dev.troupe.scenarios.gossip.checkers.NobodyFailedNeedlessly}: reachable members are
 *       not declared failed.
 *   <li>{@link dev.troupe.scenarios.gossip.checkers.NobodyComesBack}: stale gossip does not
 *       resurrect members.
 *   <li>{@link dev.troupe.scenarios.gossip.checkers.ViewsAgree}: the views converge.
 *   <li>{@link dev.troupe.scenarios.gossip.checkers.WithinBudget}: traffic stays bounded.
 * </ul>
 *
 * <p>The ground truth is the faults and the updates in the history, never another node's view.
 *
 * <p><b>Format.</b> {@code changed} with {@code {"at":1200000,"node":"node-2","member":"node-1",
 * "status":"up","incarnation":7,"version":3,"release":"0.1.0","rumour":5}} is a node's new view of
 * a member. {@code rumour} with {@code {"at":1000000,"node":"node-1", "rumour":5}} is a metadata
 * update; the numbers increase. {@code view} with {@code {"node":"node-1"}} is read at the start
 * and the end, and returns {@code {"leader":"node-1","members":[...]}}, each member as in {@code
 * changed} without {@code at} and {@code node}. {@code traffic} has {@code
 * {"at":1,"node":"node-1","millis":10000,"bytes":20000}}. Faults are recorded as in {@link
 * dev.troupe.scenarios.timeline}.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.gossip.checkers;

import org.apiguardian.api.API;
