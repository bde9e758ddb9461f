/**
 * The decisions behind {@link dev.troupe.clusterjournal.JournalAdmin}. A {@code Survey} is what the
 * reachable nodes report, and needs no quorum. {@code Plans} and {@code ForcedGroup} check an
 * operator's request against one, {@code Resizer} moves replicas, and {@code SingleRunner} chooses
 * the node that takes or restores a backup.
 *
 * <p>A resizing is a plan in the log of group 0, which that group's leader carries out. The first
 * command of a forced new cluster voids all claims, skips positions and fencing tokens, and records
 * the lost disks, which {@code DiskFence} keeps out.
 *
 * <p>A resizing spreads the replicas evenly, and leaves them where they are if that allows it. A
 * group whose leader is removed pauses for one election. On a node that gives up a replica of an
 * extension's group, requests pause for a few seconds. That node keeps its files, including erased
 * entities, until its folders are emptied.
 *
 * <p>Each group is forced completely or not at all. The groups of the extensions are forced too:
 * their tokens keep rising, but revisions of keys can repeat, and they do not detect a disk that
 * was declared lost.
 *
 * <p>After a forced new cluster or a restore, the replaced disks must be emptied. Their nodes could
 * form a second cluster, whose fencing tokens would be too low at first. But those tokens rise too,
 * so the application's resources would eventually accept them.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.clusterjournal.admin;

import org.apiguardian.api.API;
