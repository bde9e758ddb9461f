/**
 * A journal and a snapshot store that the nodes of a cluster keep by themselves.
 *
 * <p><b>Problem.</b> Cluster Sharding starts an entity again on another node, where it must find
 * its events. So whoever shards needs a database beside the cluster.
 *
 * <p><b>Promise.</b> What was persisted is on the disks of a majority of the nodes that keep its
 * group, and is found on every node, as long as such a majority is there. When an actor recovers it
 * first claims its persistence id: from then on whoever had claimed it before writes, deletes and
 * saves nothing, also when it has not heard yet that it was replaced. Then its write fails, and it
 * stops.
 *
 * <p><b>In it.</b> Persistence ids are spread over groups, each a {@link
 * dev.troupe.consensus.replicatedlog.Replicator replicated log}. {@code JournalMachine} is what a
 * group agrees on: claims, events and snapshots, in a {@link dev.troupe.log.lsm.LsmTree} on each
 * member's disk. A snapshot of the log names the files of that tree, and {@code FileExchange}
 * copies them to a member that lacks them. {@code ClusterJournal} and {@code ClusterSnapshotStore}
 * are Pekko's plugins.
 *
 * <p><b>Growth.</b> With more groups in the settings, each hands half of its slices to a new one by
 * the steps of a {@code Split}, which its leader's node takes. A node begins with the groups that
 * there were at first, and learns its {@code Routes} from those that say where slices have gone.
 *
 * <p><b>Queries.</b> {@link dev.troupe.clusterjournal.ClusterReadJournal}, for Pekko Projections
 * for example, on any node. Each event has a position, which the groups count on together as far as
 * somebody reads several of them: so one number says how far a reader is, and it misses nothing and
 * is told nothing twice. An event can be read until it is deleted, also by a reader that lags
 * behind: whoever deletes events on snapshots should keep enough of them.
 *
 * <p><b>States.</b> {@link dev.troupe.clusterjournal.ClusterDurableStateStore}, for actors whose
 * history nobody needs. Each state has a revision: of two writers that think they are alone, the
 * later one is refused. Whoever asks what has changed is told the latest state of each actor.
 *
 * <p><b>Backups.</b> {@link dev.troupe.clusterjournal.JournalBackup}, while actors write, and into
 * a cluster with other nodes and groups.
 *
 * <p><b>Persisted.</b> The logs, in {@code troupe.journal} on each node; the trees' files, format
 * 1, in a folder for each group; commands as in {@code Journal} and {@code Split}, by stable names.
 *
 * <p><b>Settings.</b> {@code troupe.cluster-journal}, {@code troupe.cluster-read-journal}, {@code
 * troupe.cluster-state-store}, explained in {@code reference.conf}.
 *
 * <p><b>Errors.</b> A write that no majority answers in time fails, and may have been done: the
 * actor stops, and finds out when it recovers. An event that is too large is rejected. When a
 * member's disk fails, its node must end: {@link dev.troupe.journal.JournalFailureSetup}.
 *
 * <p><b>Weaker than it could be.</b> Members write their files at different entries, so one that
 * lags by more than the log holds copies nearly all. A snapshot whose node died while it was saved
 * leaves its first parts behind. Fewer groups, or more nodes that keep them, take a backup and a
 * new cluster. A node that has just started finds a new group only while the old one answers. A
 * backup has only the newest snapshot of each actor.
 *
 * <p><b>Sources.</b> Ongaro, "Consensus: Bridging Theory and Practice", 2014, §5.2 (snapshots of a
 * state machine on disk); Joshi, "Patterns of Distributed Systems", Generation Clock and Replicated
 * Log.
 */
package dev.troupe.clusterjournal;
