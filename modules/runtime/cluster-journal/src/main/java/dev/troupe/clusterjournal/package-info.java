/**
 * A Pekko Persistence journal, snapshot store and durable state store that the nodes of a cluster
 * replicate among themselves.
 *
 * <p><b>Problem.</b> Cluster Sharding restarts an entity on another node, where it must find its
 * events. That normally requires a database beside the cluster.
 *
 * <p><b>Guarantees.</b> An acknowledged write is on disk on a majority of its group's replicas, and
 * every node can read it while a majority is available. A recovering actor first claims its
 * persistence id. That fences the previous actor, even one that does not know it was replaced: its
 * writes, deletions and snapshots fail, and it stops.
 *
 * <p><b>Design.</b> Persistence ids are spread over groups, each a {@link
 * dev.troupe.consensus.replicatedlog.Replicator replicated log}. {@code JournalMachine} is a
 * group's state machine, and keeps its data in a {@link dev.troupe.log.lsm.LsmTree} on each
 * member's disk. A Raft snapshot only names the tree's files. {@code JournalNode} supervises a
 * member: {@code FileExchange} copies files to it when it lags, {@code Maintenance} compacts and
 * scrubs them, and {@code Repair} replaces damaged ones. {@link
 * dev.troupe.clusterjournal.ClusterJournal} and {@link
 * dev.troupe.clusterjournal.ClusterSnapshotStore} are the Pekko plugins.
 *
 * <p><b>Placement.</b> Each group's leader records its voters in the logs of the other groups
 * ({@code Registrar}), and each node reports what its logs say to all others ({@code NodeAgent}). A
 * group is bootstrapped only if no node knows it ({@code Placement}).
 *
 * <p><b>Splits.</b> When {@code groups} is raised, the leader of each group moves half of its
 * slices to a new group by the steps of {@code Split}. A node routes by the initial number of
 * groups, and updates its {@code Routes} when a group redirects it.
 *
 * <p><b>Queries.</b> {@link dev.troupe.clusterjournal.ClusterReadJournal} works on any node, and
 * with Pekko Projections. Each event has a position, and a query that spans groups keeps their
 * counters in step. One number is therefore a consumer's offset, and it skips and repeats nothing.
 * A new or restored journal skips a random range of positions, which exposes the offsets of any
 * other history. A consumer misses events that are deleted before it reads them, unless it
 * registers with {@link dev.troupe.clusterjournal.ClusterReadJournal#seen}. The replicas wake a
 * live query when there is something new for it ({@code Wakeups}).
 *
 * <p><b>Durable state.</b> {@link dev.troupe.clusterjournal.ClusterDurableStateStore} keeps only
 * the latest state of each actor. Of two writers of the same revision, the second is rejected.
 *
 * <p><b>Large values.</b> An event or state that exceeds one command is replicated in chunks, and
 * then written as a reference to them ({@code ChunkedValue}). Readers follow the reference, and
 * compaction drops chunks that nothing refers to.
 *
 * <p><b>Erasure.</b> {@link dev.troupe.clusterjournal.ClusterJournalMaintenance} erases entities,
 * and removes their bytes from all replicas.
 *
 * <p><b>Backups.</b> {@link dev.troupe.clusterjournal.JournalBackup} backs up a running journal,
 * and restores it into a cluster with any nodes and groups.
 *
 * <p><b>Operation.</b> {@link dev.troupe.clusterjournal.JournalAdmin} reports the status, resizes
 * the journal and recovers it. A resizing is a plan in the log of group 0, which that group's
 * leader carries out. The first command of a forced new cluster voids all claims, skips positions
 * and fencing tokens, and records the lost disks, which {@code DiskFence} keeps out. {@code
 * BackupSchedule} takes backups, and {@code StartupRestore} implements {@code restore-from}.
 *
 * <p><b>Stored data.</b> The Raft logs are in each node's {@code troupe.journal}, and contain the
 * records of {@code Journal}, {@code Split} and {@code Admin} under stable names. Each group has a
 * folder with its table files (format 1), and the small files {@code member} and {@code repair}.
 *
 * <p><b>Settings.</b> {@code troupe.cluster-journal}, {@code troupe.cluster-read-journal} and
 * {@code troupe.cluster-state-store}; see {@code reference.conf}.
 *
 * <p><b>Errors.</b> A write that no majority acknowledges in time fails with an unknown outcome.
 * The actor stops, and its next recovery shows the outcome. An event that is too large is rejected.
 * When a member's disk fails, its node must exit: see {@link
 * dev.troupe.journal.JournalFailureSetup}.
 *
 * <p><b>Limitations.</b> Members cut their files at different entries, so catching up and repair
 * copy nearly all of a group's files. If a node dies while it saves a snapshot, the first parts
 * stay on disk. The claim of a stopped actor that was already in the network can still fence its
 * successor, which then has to recover again. Reducing the number of groups requires a backup and a
 * new cluster. A node that has just started finds a split-off group only while the old group
 * replies. A backup has only the newest snapshot of each actor.
 *
 * <p><b>Sources.</b> Ongaro, "Consensus: Bridging Theory and Practice", 2014, §5.2 (snapshots of a
 * state machine on disk); Joshi, "Patterns of Distributed Systems", Generation Clock and Replicated
 * Log.
 */
package dev.troupe.clusterjournal;
