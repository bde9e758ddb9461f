/**
 * The background work of a node's replicas: deciding whether a group may bootstrap ({@code
 * Placement}, {@code NodeAgent}, {@code Registrar}), merging and scrubbing files ({@code
 * Maintenance}, {@code LocalCompaction}), replacing damaged ones ({@code Repair}), and driving
 * splits ({@code Splitter}).
 *
 * <p><b>Placement.</b> Each group's leader records its voters in the logs of the other groups, and
 * each node reports what its logs say to all others. A group is bootstrapped only if no node knows
 * it.
 *
 * <p><b>Splits.</b> When {@code groups} is raised, the leader of each group moves half of its
 * slices to a new group by the steps of {@code Split}. Reducing the number of groups requires a
 * backup and a new cluster.
 *
 * <p>A new group also needs all its members to have started, and waits while {@code
 * replication-factor} or more of the other nodes are down, because the whole group might exist on
 * those. {@code nodes} only says where a new group starts: removing a name, or lowering {@code
 * groups} or {@code replication-factor}, does not affect existing groups. A node that leads a group
 * of another journal calls its failure hook.
 *
 * <p><b>Disk space.</b> Compaction aims to keep a replica's table files within twice its live data
 * plus 64 KiB, once writes have paused for a few {@code scrub-interval}s. While actors write, add
 * what they delete between two scrubs. The Raft log takes two or three times {@code snapshot-every}
 * per group. A table file has at most 64 MiB plus one entry, and a merge streams its files. Live
 * data includes keys and indexes: 55 bytes plus twice the id's length for each event, and 80 bytes
 * plus three times its length for each id (8 more with a fencing token). An id stays until it is
 * erased, even one that never wrote. Locks, keys and jobs can use up the {@code reserve}. If only a
 * minority's disks fill up, those replicas stop.
 *
 * <p>A split begins once all members of the new group have the setting. Actors, consumers and
 * backups keep running, offsets stay valid, and it resumes after a crash. It completes only if it
 * copies faster than the actors write. The moved data leaves the old group's disks at its next full
 * compaction.
 *
 * <p>Internal to the cluster journal.
 */
package dev.troupe.clusterjournal.replica;
