/**
 * Checkers of a store that keeps concurrent writes as siblings, as Dynamo does.
 *
 * <ul>
 *   <li>{@link dev.troupe.scenarios.store.checkers.EveryWriteSurvives} and {@link
 *       dev.troupe.scenarios.store.checkers.NoItemLost}: no acknowledged write or cart item is
 *       lost.
 *   <li>{@link dev.troupe.scenarios.store.checkers.NobodyIsStale}: every replica catches up.
 *   <li>{@link dev.troupe.scenarios.store.checkers.OnlyConcurrentSiblings}: siblings are really
 *       concurrent.
 *   <li>{@link dev.troupe.scenarios.store.checkers.NothingInvented}: every value read was written.
 *   <li>{@link dev.troupe.scenarios.store.checkers.QuorumReadsSeeWrites}: quorums overlap.
 * </ul>
 *
 * <p>Each write lists the values that its client had read, and therefore replaces. The checkers use
 * only the transitive closure of that relation, never the store's own clocks. A write may be seen
 * later unless it definitely failed.
 *
 * <p><b>Format.</b> {@code put} has {@code {"key":"k1","value":"c1/7","over":["c1/6"],
 * "level":"quorum"}}; each value is written once per key. {@code "removed":true} marks a deletion,
 * which no read returns, and {@code "item"} names the item added to a cart. {@code get} has {@code
 * {"key":"k1","level":"one"}} and returns {@code {"values":["c1/7","c2/3"]}}, plus {@code "items"}
 * for carts. {@code look} with {@code {"node":"node-1","key":"k1"}} is a final read of one replica.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> DeCandia et al., "Dynamo" (SOSP 2007) §4.4; Preguiça et al., "Dotted Version
 * Vectors" (2010).
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.store.checkers;

import org.apiguardian.api.API;
