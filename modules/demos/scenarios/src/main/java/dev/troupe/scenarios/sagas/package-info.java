/**
 * The workloads of the shop ({@link dev.troupe.node.orders}), defined in {@link
 * dev.troupe.scenarios.sagas.Ordering}. Clients place orders, and at the end read the status of
 * each order and the records of all services.
 *
 * <p>{@code node-1} to {@code node-N} own the orders, and {@code stock}, {@code payments} and
 * {@code shipping} have a node each, except in {@code moving}, where all parts fail over between
 * the nodes. Clients call any node. Some cards are declined, some addresses have no carrier, and
 * one item runs out, so some orders are compensated even without faults.
 */
package dev.troupe.scenarios.sagas;
