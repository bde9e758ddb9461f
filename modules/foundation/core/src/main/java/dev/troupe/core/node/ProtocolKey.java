package dev.troupe.core.node;

/**
 * The key under which other nodes find a node's actor for a protocol.
 *
 * @param name unique among the protocols of a cluster
 * @param type the protocol's message type
 */
public record ProtocolKey<M>(String name, Class<M> type) {}
