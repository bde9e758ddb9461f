/**
 * <b>The order example</b>: a small shop whose orders are sagas ({@link
 * dev.troupe.transactions.saga}).
 *
 * <p><b>Problem.</b> An order needs three services, each with its own data: stock, payments and
 * shipping. Each can refuse, be slow or crash, and so can their caller.
 *
 * <p><b>Guarantees.</b> Every accepted order ends completed, compensated, or parked for an
 * operator. There is no parcel without a payment, and no payment without a parcel, a refund or a
 * parked order.
 *
 * <p><b>How it works.</b> {@link dev.troupe.node.orders.OrderSaga} first runs {@code reserve}, then
 * {@code charge} and {@code book} (a carrier) in parallel, and last {@code ship}. That is the
 * pivot, because a parcel cannot be recalled. A refusal of any step compensates the earlier and
 * parallel ones. The services are saga participants ({@link dev.troupe.node.orders.service}).
 *
 * <p><b>Owner nodes.</b> Each service runs on one node, and each client's orders on one of {@code
 * troupe.orders.owners}. The settings decide which, never reachability. Any node accepts requests
 * and forwards them. Every node records the owners, and refuses to start if the settings omit one
 * ({@link dev.troupe.node.orders.HomesKeeper}). With the role {@code shop}, owners are logical
 * names that fail over between nodes ({@link dev.troupe.demos.shop.FailoverShopRole}).
 *
 * <p><b>Not guaranteed.</b> An order can be queried only while its saga is retained ({@code
 * troupe.saga.max-finished}); the ledgers of the services are kept permanently. No real card is
 * checked or charged.
 *
 * <p><b>API.</b> HTTP: {@code /orders}, {@code /sagas}, {@code /stock}, {@code /payments}, {@code
 * /shipments}.
 *
 * <p><b>Persisted.</b> Each saga and each service's ledger on its owner node; the list of owners on
 * every node.
 *
 * <p><b>Settings.</b> {@code troupe.orders}, {@code troupe.shop}, {@code troupe.payments} and
 * {@code troupe.shipping} in {@code reference.conf}. {@code troupe.saga.owners} names the nodes of
 * the services.
 *
 * <p><b>Scenarios.</b> {@code order-saga}, whose naive twin makes the same calls in sequence and
 * persists nothing; {@code lost-owner}, in which owners fail over.
 *
 * <p><b>Sources.</b> Garcia-Molina, Salem, "Sagas" (SIGMOD 1987); Richardson, "Microservices
 * Patterns" (2018), ch. 4, on the pivot and compensatable steps.
 */
package dev.troupe.node.orders;
