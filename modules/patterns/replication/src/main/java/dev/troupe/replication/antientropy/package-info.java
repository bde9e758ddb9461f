/**
 * <b>Anti-Entropy</b> and the collection of tombstones.
 *
 * <p><b>Problem.</b> A replica has missed writes, and their hints were dropped. Nobody reads those
 * keys, so the stale values go unnoticed until the other replicas are lost.
 *
 * <p><b>Guarantees.</b> Each pair of a partition's replicas is compared once per {@code interval},
 * and each gets what only the other has, including siblings and tombstones. They compare
 * {@linkplain dev.troupe.replication.merkle.MerkleTree Merkle trees}, so traffic grows with the
 * difference and not with the data. {@code Repair} starts a comparison at once.
 *
 * <p><b>Not guaranteed.</b> That replicas are equal at any instant. A write during a comparison may
 * be transferred twice. An unavailable replica is reported, and skipped until the next round. Bit
 * rot is left to the journal's checksums: such a node does not start, and has to be given an empty
 * disk.
 *
 * <p><b>A comparison.</b> The replica that is listed first runs it, and a node runs one at a time.
 * It asks both replicas for the hashes below each differing node of the tree, down to single keys.
 * It merges the other's versions of those keys, and sends back what the other lacks. The trees are
 * in memory and are rebuilt at each start.
 *
 * <p><b>Tombstones.</b> A partition's first replica counts a grace period, in time for which it has
 * run. Then it sends the tombstones from before that period to all replicas and, if all reply, has
 * them removed. A tombstone therefore lives for one to two grace periods.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.replication.antientropy.AntiEntropy}: {@code Repair} and
 * {@code GetProgress}. Between nodes: {@code Replica.FetchHashes}, {@code Replica.Settle} and
 * {@code Replica.Forget}.
 *
 * <p><b>Persisted.</b> Only by the replicas. An interrupted comparison starts again, and finds less
 * to do.
 *
 * <p><b>Trace.</b> {@code homes-settled} when replicas differed; {@code keys-forgotten} when
 * tombstones were collected.
 *
 * <p><b>Settings.</b> {@code troupe.anti-entropy} in {@code reference.conf}.
 *
 * <p><b>Scenario.</b> {@code silent-drift}. Its naive twin transfers all data to compare it.
 *
 * <p><b>Sources.</b> DeCandia et al., <i>Dynamo</i>, SOSP 2007, §4.7; Demers et al., <i>Epidemic
 * algorithms for replicated database maintenance</i>, PODC 1987.
 */
package dev.troupe.replication.antientropy;
