/**
 * A durable state store on the segmented log, for actors that need no event history.
 *
 * <p><b>Problem.</b> A basket changes a hundred times, and only its current content matters. With
 * events, it must be replayed from the start, or from snapshots that have to be taken and deleted.
 *
 * <p><b>Guarantees.</b> Set {@code pekko.persistence.state.plugin = "troupe.durable-state-store"}.
 * A state is acknowledged when it is on disk, and replaces the previous one. Each has a revision,
 * so the second of two concurrent writers is rejected. {@link
 * dev.troupe.journal.state.LogDurableStateStore} streams changes and deletions by tag and by slice,
 * current or live.
 *
 * <p><b>Limits.</b> A query returns only the latest state of an id, not every change. States stay
 * on the node that wrote them.
 *
 * <p><b>Settings.</b> {@code troupe.durable-state-store}; missing keys fall back to {@code
 * troupe.journal}.
 */
package dev.troupe.journal.state;
