/**
 * <b>Payments by day</b>: a view ({@link dev.troupe.transactions.cqrs}) of the events of the
 * payments service, on the same node. {@link dev.troupe.node.orders.report.PaymentsByDay} is its
 * projection, and {@link dev.troupe.node.orders.report.PaymentsReport} serves it to all nodes.
 *
 * <p><b>Persisted.</b> In the database that {@code troupe.payments.database} names. If that is
 * deleted, the view is rebuilt from the events.
 */
package dev.troupe.node.orders.report;
