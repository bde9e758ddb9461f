/**
 * <b>Quorum Reads and Writes</b> in a small leaderless key-value store (DeCandia et al., "Dynamo:
 * Amazon's highly available key-value store", SOSP 2007; Gifford, "Weighted voting for replicated
 * data", SOSP 1979; dotted version vectors by Almeida et al. 2014). In names of types and methods,
 * a <i>home</i> is a replica.
 *
 * <p><b>Problem.</b> Data must stay readable and writable while nodes are down, and no write may be
 * lost when both sides of a network partition accept writes.
 *
 * <p><b>Guarantees.</b>
 *
 * <ul>
 *   <li>The ring assigns each key N replicas, regardless of reachability. A request's level says
 *       how many must reply. Each replica counts once, and only after persisting the write.
 *   <li>If the read and write levels overlap, a read returns every write acknowledged before it
 *       started, unless a write that had seen it has replaced it.
 *   <li>Concurrent writes are kept as siblings until a write that has seen them replaces them. No
 *       clock is involved.
 *   <li>A delete leaves a tombstone, which is kept until all replicas have it.
 *   <li>A replica may lose its disk and return under the same id. Writes acknowledged at {@code
 *       QUORUM} or {@code ALL} survive, provided that no other replica loses its disk before this
 *       one has copied its partitions.
 *   <li>A write is acknowledged only when each replica has it or has a persisted hint ({@code
 *       dev.troupe.replication.hints}). So even at level {@code ONE} it waits for the slowest
 *       replica, for at most {@code hint-after}, twice the measured round trips and one write to
 *       disk. Hints count only towards {@code SLOPPY}.
 *   <li>A write that missed its level gets {@code NotEnough} and may still become visible. One
 *       whose outcome is unknown gets {@code Unknown}.
 * </ul>
 *
 * <p><b>Not guaranteed.</b>
 *
 * <ul>
 *   <li>Linearizability. Successive quorum reads may see an incomplete write appear, disappear and
 *       reappear.
 *   <li>Exactly-once writes. A retry after {@code Unknown} may leave the value twice, as siblings.
 *   <li>Availability of writes while a key's first replica is down and that is not yet detected.
 *       They get {@code Unknown} for one timeout, and then go to the next replica.
 *   <li>Immediate convergence after an unacknowledged write or a dropped hint. Read repair or
 *       anti-entropy brings it later.
 *   <li>Fresh reads from a replica that was restored from an older copy of its disk, until
 *       anti-entropy has repaired it. Start it on an empty disk instead.
 *   <li>Data larger than memory. Each partition is held in memory, and each snapshot writes all of
 *       it.
 *   <li>Ring changes, unless the ring is agreed ({@code dev.troupe.replication.partition}). A node
 *       persists its ring, and exits if it is started with another.
 * </ul>
 *
 * <p><b>A write.</b> Any node can coordinate. It sends the write to one replica, itself if
 * possible. That <i>first</i> replica assigns a dot and returns its new state of the key, which the
 * coordinator sends to the others to merge. All replicas persist in parallel, but the write is
 * never acknowledged before the first has. If the first does not reply, the result is {@code
 * Unknown}. It may have persisted the write, which then spreads with its next write of the key, a
 * read or anti-entropy.
 *
 * <p><b>Dots.</b> A replica counts dots per partition, under a random name that is the first event
 * of its journal, so a new disk never repeats a lost disk's dots. The counter is persisted with
 * each write, and at most one dot is announced before it is persisted. A restarted replica may
 * therefore have lost one dot. That write was never acknowledged, but other replicas may have it,
 * and the next dot would hide it. So the replica asks the others from its start until all have
 * replied, and they assign the dots meanwhile. If a write needs it after the timeout, and one has
 * not replied yet, it takes a new name. It also does so when it sees dots of its name that it
 * cannot have assigned, because its journal was rolled back or a client made up a context. A
 * made-up context can hide the versions that it claims to have seen, but no later write. A key's
 * context has one entry per name that has written the key. If a write's context would grow it
 * beyond 12 KiB, the replica ignores the names that it does not know.
 *
 * <p><b>An empty disk.</b> A replica cannot know whether it is new or has lost its data. It accepts
 * writes at once, but first copies each partition from all other replicas, page by page, resuming
 * after a crash. Until then it replies {@code Copying} to reads and counts towards none, because a
 * write that it acknowledged may now be on a single other replica. So a new store serves reads once
 * every replica of the key has been up. {@code GetHome} shows which nodes are still awaited. Hints
 * on the lost disk are lost.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.replication.store.Store}: {@code Get}, {@code Put} and
 * {@code Delete} from clients; {@code Away} and {@code Back} from the failure detector ({@link
 * dev.troupe.replication.store.HealthFeed}). Rejections are {@code Overloaded} and {@code Refused}.
 * Between nodes: {@link dev.troupe.replication.store.Replica}.
 *
 * <p><b>Persisted.</b> By each replica: the state of each key, the name of its dots, the progress
 * of copying and of the tombstone grace period, and snapshots of all that. By each node: its ring.
 * Coordinators persist nothing.
 *
 * <p><b>Trace.</b> {@code dot-given}, {@code partition-copied}, {@code not-at-home}.
 *
 * <p><b>Settings.</b> {@code troupe.store} in {@code reference.conf}.
 *
 * <p><b>Scenarios.</b> {@code shopping-cart}, {@code stale-read}, {@code down-for-a-while}.
 *
 * <p><b>The size of a context.</b> A replica takes a new name with a new disk, or if it restarts
 * and writes while another replica is still down. A rolling restart adds none. A request may have
 * 64 KiB of context, which is about 2,000 names.
 *
 * <p><b>Overload.</b> Calls that the store could not answer in time fail at once with {@code
 * UnavailableException}, or with 503 over HTTP. Each consistency level is limited separately.
 */
package dev.troupe.replication.store;
