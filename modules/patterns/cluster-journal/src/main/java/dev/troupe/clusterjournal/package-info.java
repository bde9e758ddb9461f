/**
 * A Pekko Persistence journal, snapshot store and durable state store that the nodes of a cluster
 * replicate among themselves. Cluster Sharding restarts an entity on another node, where it must
 * find its events; that normally requires a database beside the cluster.
 *
 * <p><b>Guarantees.</b> An acknowledged write is on disk on a majority of its replicas, and every
 * node can read it while a majority is available. Only the actor that recovered a persistence id
 * last can write to it.
 *
 * <p><b>Structure.</b> Pekko hashes each persistence id to one of 1,024 <em>slices</em>. Each slice
 * belongs to one Raft <em>group</em>, a {@link dev.troupe.consensus.replicatedlog.Replicator
 * replicated log} with <em>replicas</em> on several nodes. A replica keeps its Raft log in the
 * node's {@code troupe.journal}, and applies it to a {@link dev.troupe.log.lsm.LsmTree}, whose
 * files hold the events. Every node is a client of all groups.
 *
 * <pre>{@code
 * actor -> ClusterJournal -> GroupClient -> Raft leader -> JournalMachine -> LsmTree
 * |-------- on the actor's node -------|                   |--- on each replica ---|
 * }</pre>
 *
 * <p><b>The life of an entity.</b>
 *
 * <ol>
 *   <li><em>Recovery.</em> The actor's node commits a <em>claim</em> to the group's log, which
 *       makes this actor the id's only writer. Then it reads the snapshot and the events.
 *   <li><em>Write.</em> {@link dev.troupe.clusterjournal.ClusterJournal} sends the events with the
 *       writer's identity to the leader, batched with the node's other writes. Once a majority has
 *       the entry on disk, {@code GroupState} checks the writer and stores the events, and the
 *       actor gets its acknowledgement. After a timeout the outcome is unknown: the actor stops,
 *       and its next recovery shows it.
 *   <li><em>Failover.</em> The entity recovers on another node, with a new claim. The log orders
 *       claims and writes. So a write of the old actor either precedes the claim and is replayed,
 *       or follows it and is rejected, even if that actor does not know it was replaced. The same
 *       holds for its deletions and snapshots.
 *   <li><em>Query.</em> Each event gets a <em>position</em> from its group's counter. {@link
 *       dev.troupe.clusterjournal.ClusterReadJournal} merges the groups by position, and advances
 *       the counter of a group that is behind, so that no event appears later at a position that
 *       was already read. One number is therefore a consumer's offset.
 * </ol>
 *
 * <p>A {@link dev.troupe.clusterjournal.ClusterDurableStateStore durable state} has no claim: of
 * two writes with the same revision, the second is rejected.
 *
 * <p><b>When a replica fails.</b> A Raft snapshot only names the tree's immutable files. A replica
 * that is far behind, or whose files are lost or damaged, copies them from a peer ({@code
 * FileExchange}) and continues from the log. {@code JournalNode} supervises it. If its disk fails,
 * the node must exit: see {@link dev.troupe.journal.JournalFailureSetup}.
 *
 * <p><b>Where to read on.</b> Operators use {@link dev.troupe.clusterjournal.JournalAdmin}, and
 * {@link dev.troupe.clusterjournal.ClusterJournalMaintenance} to erase entities. The settings are
 * in {@code reference.conf}. Each subpackage describes its own design and limits:
 *
 * <ul>
 *   <li>{@code protocol}: the commands in the log, and large values
 *   <li>{@code runtime}: what runs on a node
 *   <li>{@code client}: routing, batching and claims
 *   <li>{@code state}: the state machine and its files
 *   <li>{@code replica}: placement, compaction, repair, and splitting a group
 *   <li>{@code watch}: waking live queries
 *   <li>{@code failover}: downing unreachable nodes
 *   <li>{@code operations}, {@code admin}, {@code backup}: resizing, a lost quorum, backup and
 *       restore
 * </ul>
 *
 * <p><b>Large values.</b> An event or state that exceeds one Raft command ({@code
 * troupe.replicated-log.max-command-bytes}, 128 KiB) is replicated in chunks of 100 KB, between
 * which other writes pass, and becomes visible atomically. The chunks of a failed write stay on
 * disk until the id's next write. Chunks need feature level 2: until all nodes support it, such
 * values are rejected.
 *
 * <p><b>Example.</b> <a
 * href="https://github.com/apache/pekko-projection/blob/74fc17aeef821e6a453862f3c0cfe48ff99b2dc4/examples/src/test/java/jdocs/eventsourced/ShoppingCart.java">Pekko's
 * {@code ShoppingCart} example</a> needs two changes: make its {@code State} class {@code static},
 * so that snapshots can be deserialized, and remove either its mutable state or its backoff.
 *
 * <p><b>Sources.</b> Ongaro, "Consensus: Bridging Theory and Practice", 2014, §5.2 (snapshots of a
 * state machine on disk); Joshi, "Patterns of Distributed Systems", Generation Clock and Replicated
 * Log.
 */
package dev.troupe.clusterjournal;
