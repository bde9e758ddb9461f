/**
 * The decisions behind {@link dev.troupe.clusterjournal.JournalAdmin}. A {@code Survey} is what the
 * reachable nodes report, and needs no quorum. {@code Plans} and {@code ForcedGroup} check an
 * operator's request against one, {@code Resizer} moves replicas, and {@code SingleRunner} chooses
 * the node that takes or restores a backup.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.clusterjournal.admin;

import org.apiguardian.api.API;
