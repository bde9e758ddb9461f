/**
 * <b>Scatter-Gather</b> (Hohpe and Woolf, <i>Enterprise Integration Patterns</i>, 2003).
 *
 * <p><b>Problem.</b> A query needs all partitions, and one is slow. Either the query waits for it,
 * or its part is silently missing from a result that looks complete.
 *
 * <p><b>Guarantees.</b> All parts are called in parallel. By the deadline the caller has the
 * replies that arrived, and the reason for each missing one.
 *
 * <p><b>Not guaranteed.</b> That the replies form a consistent snapshot.
 *
 * <p><b>Scenario.</b> {@code one-slow-partition}.
 */
package dev.troupe.replication.gather;
