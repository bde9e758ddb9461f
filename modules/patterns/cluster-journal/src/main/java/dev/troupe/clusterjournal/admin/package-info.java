/**
 * The decisions behind {@link dev.troupe.clusterjournal.JournalAdmin}. A {@code Survey} is what the
 * reachable nodes report, and needs no quorum. {@code Plans} and {@code ForcedGroup} check an
 * operator's request against one, {@code Resizer} moves replicas, and {@code SingleRunner} chooses
 * the node that takes or restores a backup.
 *
 * <p>A resizing is a plan in the log of group 0, which that group's leader carries out. The first
 * command of a forced new cluster voids all claims, skips positions and fencing tokens, and records
 * the lost disks, which {@code DiskFence} keeps out.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.clusterjournal.admin;

import org.apiguardian.api.API;
