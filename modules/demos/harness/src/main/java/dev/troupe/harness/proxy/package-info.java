/**
 * A TCP proxy that injects network faults per directed link. Unlike iptables, tc or namespaces, it
 * needs no root privileges.
 *
 * <p>Every byte between two nodes passes the {@link dev.troupe.harness.proxy.FaultProxy}, and the
 * {@link dev.troupe.simulation.fault.LinkRule} of that link decides what happens to it. A rule is
 * in force when {@link dev.troupe.harness.proxy.FaultProxy#link} returns. The bytes of a connection
 * are never reordered, and are lost only if the rule says so. Buffers are bounded, so a slow
 * receiver or a stalled link applies backpressure to the sender, as TCP does. Errors are {@link
 * dev.troupe.harness.world.WorldException}s that name the address or the node.
 *
 * <p>The proxy listens on each node's canonical address ({@link dev.troupe.harness.proxy.Endpoint})
 * and forwards to the socket that the node has bound. It identifies the sender by the source
 * address. {@link dev.troupe.harness.proxy.LinkCounters} counts a link's traffic. Internals: {@code
 * Link} (a rule and its connections), {@code Relay} (an incoming connection and its outgoing one),
 * {@code Flow} (one direction of a relay), and {@code Loop} (the single selector thread).
 *
 * <p><b>A link's rule applies to both directions of its TCP connections.</b> Artery sends messages
 * only from the side that opened a connection, and opens a second one for the other direction. If
 * the reverse link's rule applied to the returning bytes, a partition from B to A would also
 * disturb the messages from A to B.
 *
 * <p><b>Limits.</b> A refused connection is accepted and then reset, because the source is known
 * only after the handshake; the caller sees a reset and not {@code ECONNREFUSED}. A reset by one
 * end is forwarded at once, ahead of delayed bytes.
 *
 * <p><b>Sources.</b> Toxiproxy (Shopify) for the idea of a TCP proxy with faults; Jepsen's nemeses
 * for per-link asymmetric partitions; RFC 9293 §3.6 (half close) and §3.10.7 (reset).
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.proxy;

import org.apiguardian.api.API;
