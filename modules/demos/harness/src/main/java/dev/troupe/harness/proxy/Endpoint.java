package dev.troupe.harness.proxy;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * A node as the proxy sees it.
 *
 * @param node the node's stable id
 * @param source the source address of the node's outgoing connections; unique per node
 * @param listen the node's advertised address, on which the proxy listens
 * @param target the socket that the node has bound
 */
public record Endpoint(
    String node, InetAddress source, InetSocketAddress listen, InetSocketAddress target) {}
