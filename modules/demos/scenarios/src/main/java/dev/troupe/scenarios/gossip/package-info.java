/**
 * The workloads {@code gossiping} and {@code poisoning} ({@link
 * dev.troupe.scenarios.gossip.Gossiping}): nodes that only gossip about membership.
 *
 * <p>{@link dev.troupe.scenarios.gossip.GossipingClients} make each node in turn update its
 * metadata (a rumour), and query every node's view with {@code GET /gossip} at the start and at the
 * end. The history also records each change of a view, from the trace, and each fault.
 *
 * <p>In {@code poisoning}, gossip is signed, and an additional member named {@code liar} forges
 * gossip about the others ({@link dev.troupe.scenarios.gossip.Liar}) from its first metadata update
 * on. Its own view is not checked.
 */
package dev.troupe.scenarios.gossip;
