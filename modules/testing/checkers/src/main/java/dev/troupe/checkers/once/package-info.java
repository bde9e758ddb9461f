/**
 * Exactly-once effects: an acknowledged request takes effect once, however often the client retries
 * it.
 *
 * <p>Only the last read is checked. It must show an acknowledged request once, a request of unknown
 * outcome at most once, and a failed or not yet sent request never. {@link
 * dev.troupe.checkers.once.Once} implements this for any workload, and {@link
 * dev.troupe.checkers.once.ExactlyOnce} for the following format.
 *
 * <p><b>Format.</b> {@code request} takes the request's id, which can be any JSON value; a retry
 * repeats it. {@code read} returns the list of ids that took effect, one entry per effect.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> Joshi, "Patterns of Distributed Systems", Idempotent Receiver.
 */
package dev.troupe.checkers.once;
