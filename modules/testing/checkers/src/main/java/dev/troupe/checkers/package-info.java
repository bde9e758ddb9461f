/**
 * Checkers that verify recorded histories of client calls. They are plain Java and can be used
 * without the rest of Troupe.
 *
 * <p>A {@link dev.troupe.checkers.Checker} reads a {@link dev.troupe.checkers.history.History} and
 * returns {@code HOLDS}, {@code BROKEN} with evidence, or {@code UNKNOWN} if the history shows too
 * little. It never treats an unknown outcome as a failure, and never lets an empty history pass. A
 * value that does not have the workload's format causes a {@link
 * dev.troupe.checkers.history.HistoryException}, which names the operation.
 *
 * <ul>
 *   <li>{@code history}: recording, reading and exporting histories.
 *   <li>{@code linear}: linearizability of registers, queues, logs, sets and locks.
 *   <li>{@code txn}: isolation levels of transactions.
 *   <li>{@code session}: the four session guarantees.
 *   <li>{@code convergence}: eventual agreement of replicas.
 *   <li>{@code bank}: conservation of money.
 *   <li>{@code once}: exactly-once effects.
 *   <li>{@code bounds}: bounds on sets and counters.
 *   <li>{@code laws}: the checkers other than linearizability, by name.
 * </ul>
 *
 * <p>{@code register}, {@code form} and {@code graph} hold shared code.
 *
 * <p><b>Sources.</b> Jepsen's checkers and their {@code :valid? :unknown}; Herlihy and Wing (1990).
 */
package dev.troupe.checkers;
