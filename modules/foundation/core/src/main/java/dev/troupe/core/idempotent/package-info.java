/**
 * <b>Idempotent Receiver.</b>
 *
 * <p><b>Problem.</b> A client gets no reply and retries. The first request may already have taken
 * effect.
 *
 * <p><b>Guarantees.</b> A request is executed at most once, and each duplicate gets the cached
 * reply, also after a restart. A duplicate whose reply has expired is rejected as {@link
 * dev.troupe.core.idempotent.Sessions.Expired} as long as its client is remembered. Memory is
 * bounded: replies by a window of time, and clients by a limit. At that limit, a new client evicts
 * the least recently active one if all its replies have expired, and is rejected otherwise.
 *
 * <p><b>Not guaranteed.</b> A duplicate that arrives after the window, from a client that was
 * evicted, is executed again. Make the window longer than any client retries, and the limit larger
 * than the number of clients within one window. A client that takes a new name for each request
 * counts each time. A stale writer has keys of its own, and only a fencing token stops it ({@code
 * dev.troupe.coordination.fencing}).
 *
 * <p><b>Clocks.</b> Expiry depends only on the timestamps and the order of the events, so a replay
 * and every member of a replicated group get the same state. A wall clock that jumps ahead expires
 * the cached replies early: their duplicates are rejected or, at the limit on clients, executed
 * again. A clock that jumps back shortens no window. Either effect is over one window after the
 * clock is corrected.
 *
 * <p><b>Usage.</b> {@link dev.troupe.core.idempotent.IdempotentReceiver} wraps an actor whose
 * commands implement {@link dev.troupe.core.idempotent.Keyed}. A {@code thenReply} to the command's
 * {@code replyTo} is persisted in the same write as the events. A later reply gets a write of its
 * own; if a crash prevents that, duplicates are rejected and not executed. To keep the keys in your
 * own state, use {@link dev.troupe.core.idempotent.Sessions} directly, and put key, reply and time
 * into your events.
 *
 * <p><b>What wrapping changes.</b> Side effects run in the same order, and events and snapshots of
 * the unwrapped actor can still be read. But:
 *
 * <ul>
 *   <li>Each keyed command adds an untagged event with its key, time and serialized reply. Queries
 *       by persistence id see it, and it takes a sequence number.
 *   <li>The function of a {@code thenReply} to the client runs before the events are persisted, and
 *       so before any {@code thenRun}. The reply is sent in its usual place.
 *   <li>A reply in any other way waits for its own write, so replies to later commands may overtake
 *       it.
 *   <li>A {@code replyTo} that is serialized or watched before the first reply is the address of a
 *       relay on this node. The relay does not survive a restart of the node, and stops one minute
 *       after the last reply.
 * </ul>
 *
 * <p><b>Settings.</b> {@link dev.troupe.core.idempotent.SessionSettings}.
 *
 * <p><b>Scenario.</b> {@code double-charge}. In its naive twin the receiver generates the keys.
 *
 * <p><b>Sources.</b> Joshi, "Patterns of Distributed Systems" (2023), Idempotent Receiver; Ongaro,
 * "Consensus: Bridging Theory and Practice" (2014), §6.3.
 */
package dev.troupe.core.idempotent;
