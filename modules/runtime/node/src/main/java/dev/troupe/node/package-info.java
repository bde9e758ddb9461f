/**
 * A node of a Troupe cluster: one JVM that hosts the protocols of its roles.
 *
 * <ul>
 *   <li>{@link dev.troupe.node.NodeMain} runs a node from a configuration file, as a service or
 *       container would.
 *   <li>{@link dev.troupe.node.Node} is the running node. {@link dev.troupe.node.Guardian} is the
 *       parent actor of all protocols, in a cluster and in a simulation.
 *   <li>{@link dev.troupe.node.Roles} defines the protocols of each role.
 *   <li>{@code endpoints} has the endpoint handlers, {@code http} the server, and {@code metrics}
 *       the Prometheus metrics. {@code registers} is a key-value map on a replicated log.
 *   <li>Other jars add roles and endpoints as an {@link dev.troupe.node.Application}. Test tools
 *       inject faults through {@link dev.troupe.node.Instrumentation}.
 * </ul>
 *
 * <p><b>Startup.</b> Settings, data, addresses and key stores are checked before the actor system
 * is created, so a node that cannot serve never joins its cluster. It prints the problem and the
 * remedy, and exits with 2.
 *
 * <p><b>Failure.</b> A protocol that cannot persist stops, and the node exits with 1, because a
 * voter that might lose its vote is unsafe. A node that the cluster downed exits with 255, and its
 * supervisor should restart it. On SIGTERM, a node leaves its cluster and exits with 0.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.node;

import org.apiguardian.api.API;
