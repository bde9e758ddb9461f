/**
 * Bounds the disk space of an event-sourced actor.
 *
 * <p><b>The problem.</b> Pekko's {@code RetentionCriteria} deletes only the snapshots in a window
 * of sequence numbers before the latest one. A snapshot can fall outside that window if it was
 * taken after a recovery or under another setting, or if a crash interrupted its deletion. It is
 * then never deleted. {@code RetentionCriteria} also needs a fixed number of events between
 * snapshots, which an actor that snapshots on other conditions does not have.
 *
 * <p><b>The guarantee.</b> Two snapshots and the events since the older one are kept, so the actor
 * can recover if one snapshot is corrupt. Each deletion covers everything older, so the next
 * snapshot removes whatever a crash or failure left behind.
 *
 * <p>Pekko Persistence is an optional dependency of this module. Users of this package already have
 * it.
 */
package dev.troupe.core.retention;
