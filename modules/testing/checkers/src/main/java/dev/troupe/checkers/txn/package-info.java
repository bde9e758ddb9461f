/**
 * Isolation anomalies in transactions over append-only lists.
 *
 * <p>A database that claims serializability often provides snapshot isolation or less. Searching
 * for a serial order is expensive, and its absence does not explain what went wrong. {@link
 * dev.troupe.checkers.txn.ListAppend} instead infers the dependencies between transactions, and
 * reports the shortest cycle that it finds of each kind, with the reason for each edge. A reported
 * anomaly exists in every version order that fits the reads. Every history that is not serializable
 * (or not strictly serializable, if that is requested) is reported.
 *
 * <p><b>Method.</b> A list shows the order of its appends, so the longest read of a key gives the
 * version order, and all other reads must be prefixes of it. That includes reads that end with
 * their own transaction's appends. Committed appends that were never read follow the longest read.
 * The edges are <em>ww</em> (made the next append), <em>wr</em> (read the append) and <em>rw</em>
 * (read before the append). The two levels above serializable add process order or real-time order.
 *
 * <p><b>Unknown outcomes.</b> Such a transaction counts as committed, with all its appends, if any
 * of them was read, and otherwise as never executed. Reading an append of a failed transaction is
 * G1a.
 *
 * <p><b>Limits.</b> Predicates are not supported (phantoms, G2 without "item"). If a strongly
 * connected component has a G-single, a G2-item in it may go unreported. If two committed
 * transactions appended to a key without reading it, and their appends were never read, a history
 * may wrongly pass as snapshot isolation.
 *
 * <p><b>Format.</b> The function is {@code txn}, with a list of micro-operations: {@code
 * [["append","x",1], ["r","x",null]]}. Its {@code ok} contains the lists that were read: {@code
 * [["append","x",1], ["r","x",[1]]]}. Null is the empty list. No element may be appended to a key
 * twice. In messages, T17 is the transaction that operation 17 invoked.
 *
 * <p>A value of another format causes a {@link dev.troupe.checkers.history.HistoryException}.
 *
 * <p><b>Sources.</b> Adya, "Weak consistency" (1999); Adya, Liskov, O'Neil, "Generalized isolation
 * level definitions" (2000); Kingsbury and Alvaro, "Elle" (VLDB 2020); Cerone and Gotsman,
 * "Analysing snapshot isolation" (2016), for cycles without adjacent rw edges.
 */
package dev.troupe.checkers.txn;
