/**
 * A member's log on disk. {@code LogStore} writes and recovers it, {@code LogPages} reads it for
 * lagging members, and a {@code SnapshotSaver} saves each snapshot. Internal.
 */
package dev.troupe.consensus.replicatedlog.storage;
