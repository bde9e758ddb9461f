/**
 * The four session guarantees, for registers.
 *
 * <p>In an eventually consistent store, a client that switches replicas may miss its own write or
 * read an older value than before. {@link dev.troupe.checkers.session.SessionGuarantee} checks one
 * guarantee, or all four together. It assumes that the versions of a key have a total order,
 * starting with the empty value, which the history need not reveal. A guarantee is broken if
 * <em>no</em> such order satisfies it for all sessions, that is, if its ordering constraints form a
 * cycle. If the history includes the store's version numbers, they must agree with the order too.
 *
 * <p><b>Unknown outcomes.</b> A write of unknown outcome does not constrain its session's later
 * calls. If it was read, it must itself follow the session's earlier calls.
 *
 * <p><b>Limits.</b> Nothing is checked across keys, or for stores with siblings, whose version
 * order is partial. Real-time order between sessions is ignored, because eventually consistent
 * stores do not guarantee it.
 *
 * <p>The format is that of {@link dev.troupe.checkers.register}.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> Terry et al., "Session guarantees for weakly consistent replicated data"
 * (1994).
 */
package dev.troupe.checkers.session;
