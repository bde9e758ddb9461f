/**
 * <b>Partitioning.</b>
 *
 * <p><b>Problem.</b> A fifth node joins a store that places keys by their hash modulo four, and
 * four fifths of all lookups now go to the wrong node. Or nodes disagree about the ring for a
 * while, so a write and a read of one key have no replica in common.
 *
 * <p><b>Guarantees.</b> Keys map to a fixed set of partitions by hash. The replicas of each
 * partition are agreed in an {@link dev.troupe.replication.partition.Agreement}, versioned by an
 * epoch, and cached in each node's {@link dev.troupe.replication.partition.Directory}. When a node
 * joins or leaves, only its share moves, while reads and writes continue. Quorums overlap however
 * stale a node's directory is. Every move either completes or is rolled back.
 *
 * <p><b>A move.</b> One replica of a partition is replaced at a time. Each node plans for itself
 * which partitions it takes ({@link dev.troupe.replication.partition.Plan}).
 *
 * <ol>
 *   <li>The nodes agree that the partition moves from {A, B, C} to {A, B, D}. From now on a request
 *       needs a quorum of both sets, and every write also goes to D.
 *   <li>D copies from A, B and C. Each serves the copy only after persisting the new epoch, and
 *       then rejects requests with an older one. So when D is done, a coordinator that does not
 *       know about D cannot reach a quorum.
 *   <li>The nodes agree that the move is complete. C deletes the partition.
 * </ol>
 *
 * <p>At any time at most two adjacent epochs can reach a quorum, and they have a set of replicas in
 * common. A rejected coordinator retries with the current epoch. If D crashes, it resumes its copy.
 * If it leaves or is declared gone before step 3, the next epoch returns to {A, B, C}.
 *
 * <p><b>Not guaranteed.</b> Nothing moves while the agreement has no majority, though reads and
 * writes continue. A permanently lost node is not detected: an operator has to declare it gone.
 * Writes that only its disk had, such as those acknowledged at level {@code ONE}, are lost with it.
 * A node cannot finish leaving while fewer nodes stay than the replication factor. The number of
 * partitions and the replication factor never change.
 *
 * <p><b>For your own data.</b> {@link dev.troupe.replication.partition.HashRing} is consistent
 * hashing with virtual nodes, for nodes that agree only on their names. {@link
 * dev.troupe.replication.partition.KeyRanges} keeps keys in order and splits hot ranges.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.replication.partition.Partitioning}: {@code GetRing},
 * {@code Join}, {@code Leave}.
 *
 * <p><b>Persisted.</b> By each node: the epochs that it has adopted, before it acts on them.
 *
 * <p><b>Trace.</b> {@code partition-taken}.
 *
 * <p><b>Settings.</b> {@code troupe.store.ring}.
 *
 * <p><b>Scenarios.</b> {@code add-a-node}, {@code ring-under-fire}.
 *
 * <p><b>Sources.</b> DeCandia et al., <i>Dynamo</i>, SOSP 2007, §6.2; Ongaro, <i>Consensus:
 * bridging theory and practice</i>, 2014, §4.3, for joint quorums; Joshi's Fixed Partitions and
 * Key-Range Partitions.
 *
 * <p><b>The agreed ring</b> is stored in the coordination service's keys with the prefix {@code
 * troupe/store/}. Do not modify them. After a restart, a node looks for the voters in {@code
 * troupe.store.nodes}, so keep that list current.
 */
package dev.troupe.replication.partition;
