/**
 * Low-Water Mark: bounds the disk space of an event-sourced actor.
 *
 * <p><b>Problem.</b> A journal grows until old events are deleted. If they are deleted before the
 * snapshot that replaces them is durable, a crash loses them.
 *
 * <p><b>Guarantees.</b> The low-water mark is the sequence number up to which events may be
 * deleted. When a snapshot has been saved, {@link dev.troupe.core.retention.Retention} moves the
 * mark to the <em>previous</em> snapshot. After snapshots at 100 and 200, both snapshots and the
 * events from 101 remain, so the actor can recover if one snapshot is corrupt. Each deletion covers
 * everything older, so the next one removes whatever a crash or failure left behind.
 *
 * <p><b>Consumers.</b> This package does not wait for them. Troupe's journals keep deleted events
 * for a consumer that reports its offset ({@code dev.troupe.journal.query.ConsumerOffsets}).
 *
 * <p><b>Why not Pekko's {@code RetentionCriteria}.</b> It deletes only the snapshots in a window of
 * sequence numbers before the latest one. A snapshot can fall outside that window if it was taken
 * after a recovery or under another setting, or if a crash interrupted its deletion. It is then
 * never deleted. {@code RetentionCriteria} also needs a fixed number of events between snapshots,
 * which an actor that snapshots on other conditions does not have.
 *
 * <p><b>Scenarios.</b> {@code snapshot-crash}, {@code slow-consumer}.
 *
 * <p>Pekko Persistence is an optional dependency of this module. Users of this package already have
 * it.
 */
package dev.troupe.core.retention;
