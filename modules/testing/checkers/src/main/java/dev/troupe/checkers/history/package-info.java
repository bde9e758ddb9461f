/**
 * Histories: the requests and responses of all clients, in one total order.
 *
 * <p>One process records a {@link dev.troupe.checkers.history.History} with one monotonic clock,
 * because the logs of several machines cannot be ordered reliably. A call without a definite
 * response, such as one that timed out, is recorded as <em>unknown</em> and never as failed: it may
 * have taken effect, or may still do so.
 *
 * <p>An {@link dev.troupe.checkers.history.Operation} is one line, and a {@link
 * dev.troupe.checkers.history.Call} pairs an invocation with its completion. {@link
 * dev.troupe.checkers.history.HistoryRecorder} writes one JSON object per line; each line survives
 * a killed process, but not necessarily a power failure. {@link
 * dev.troupe.checkers.history.HistoryFile} reads that {@link dev.troupe.checkers.history.Format}
 * and Jepsen's two. {@link dev.troupe.checkers.history.Edn} exports a history for other checkers.
 *
 * <p>The reader parses or rejects every line that looks like an operation, and never skips one. It
 * tolerates capitals, colour codes, unusual whitespace, extra fields, and a missing time, index or
 * function. It rejects encodings other than UTF-8 by name. It needs a heap of about twice the size
 * of the text. A {@link dev.troupe.checkers.history.HistoryException} names the file, the line, the
 * value and the remedy.
 *
 * <p><b>Sources.</b> Herlihy and Wing, "Linearizability" (1990), §2.2: histories of invocations and
 * responses, pending invocations. Jepsen: process, type, f, value; {@code :info} for unknown. The
 * EDN specification, github.com/edn-format/edn.
 */
package dev.troupe.checkers.history;
