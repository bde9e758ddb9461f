/**
 * Strong eventual consistency: once writes have stopped and no message is in flight, all replicas
 * return the same written value.
 *
 * <p>{@link dev.troupe.checkers.convergence.Convergence} checks that all reads of a key after the
 * settle mark agree, that a key with an acknowledged write is not empty, and that no read returns a
 * value that was never written. It does not check which write wins, so a skewed clock may let an
 * older write win everywhere.
 *
 * <p><b>Format.</b> {@code write} and {@code read} are as in {@link dev.troupe.checkers.register};
 * the process, or the field {@code "session"}, identifies the replica. A successful {@code settle}
 * call asserts that nothing is in flight any more, so that an earlier write of unknown outcome has
 * either taken effect or never will. The last such call counts.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> Shapiro et al., "Conflict-free replicated data types" (2011), §2.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.checkers.convergence;

import org.apiguardian.api.API;
