/**
 * The ports of a node, which are a protocol's only access to its environment. A protocol receives
 * them in its factory method, {@code create(NodeContext, Settings, ...)}, and has no other source
 * of time, randomness or addresses. The same classes therefore run in a cluster and in a
 * simulation.
 */
package dev.troupe.core.node;
