/**
 * <b>A saga participant</b>: the code that stock, payments and shipping share.
 *
 * <p><b>Problem.</b> An orchestrator retries a request that got no reply, also after a crash. If it
 * gives up, it requests the compensation, whether or not the action was performed.
 *
 * <p><b>Guarantees.</b> Those of {@link dev.troupe.transactions.saga.Participant}. A request takes
 * effect once per key, and every duplicate gets the first reply, even a refusal. Under a new key it
 * still takes effect only once per step. Compensating an action that never happened succeeds and
 * leaves a tombstone, so that the action is refused if it arrives later. A slow action continues
 * after a crash.
 *
 * <p><b>Not guaranteed.</b> The reply to a slow action goes to the last caller with that key, and
 * only if the node has not crashed meanwhile; otherwise the caller must retry. Tombstones and
 * ledger entries are never deleted.
 *
 * <p><b>API.</b> {@link dev.troupe.node.orders.service.Service} is the protocol: {@code
 * Participant.Perform}, and {@code Read} for a page of the ledger. {@link
 * dev.troupe.node.orders.service.ServiceActor} is the actor, {@code ServiceState} its state, and a
 * {@link dev.troupe.node.orders.service.Business} supplies the rules of one service.
 *
 * <p><b>Persisted.</b> Each effect in one event with the key and reply of its request; refusals,
 * tombstones and actions in progress. Each is persisted before the reply is sent.
 *
 * <p><b>Settings.</b> {@code troupe.shop} in {@code reference.conf}.
 *
 * <p><b>Trace.</b> The kinds of entries ({@code reserved}, {@code charged}, ...), {@code taken-on},
 * {@code refused}, {@code undone-before-done}; each after it is persisted and before the reply.
 *
 * <p><b>Sources.</b> Joshi, "Idempotent Receiver"; Helland, "Life beyond Distributed Transactions"
 * (CIDR 2007), §4, on activities that remember the messages they have received.
 */
package dev.troupe.node.orders.service;
