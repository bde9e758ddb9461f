/**
 * The network between simulated nodes.
 *
 * <p><b>Problem.</b> Protocols break when messages are delayed, lost, or dropped in one direction
 * only. A real network does not do that on demand.
 *
 * <p><b>Guarantee.</b> A {@link dev.troupe.simulation.network.Network} has one link per ordered
 * pair of nodes. Each has its own latency and loss, and can be cut or held. A link keeps the order
 * of its messages, as Pekko guarantees, unless it is set to reorder. A cut loses the messages in
 * flight. A blackhole delays messages until the first TCP retransmission after it has healed. Each
 * {@link dev.troupe.simulation.network.Cut} heals independently, so cuts can overlap.
 *
 * <p><b>Classes.</b> {@link dev.troupe.simulation.network.LinkSettings} and {@link
 * dev.troupe.simulation.network.Latency} describe a link; {@link
 * dev.troupe.simulation.network.Messages} selects whether messages are serialized.
 *
 * <p><b>Errors.</b> An unknown node or an invalid setting causes an {@link
 * java.lang.IllegalArgumentException} that names it. A lost message is not an error.
 *
 * <p><b>Sources.</b> Pekko's delivery guarantees (at most once, ordered per pair); Alquraan et al.,
 * "An Analysis of Network-Partitioning Failures in Cloud Systems", OSDI 2018, for partial and
 * one-way partitions.
 */
package dev.troupe.simulation.network;
