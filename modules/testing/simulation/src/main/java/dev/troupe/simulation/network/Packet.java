package dev.troupe.simulation.network;

import org.apiguardian.api.API;

/**
 * A message on the network.
 *
 * @param what the class of the message, for the trace
 * @param reliable true for Pekko's system messages, which are resent until they arrive
 * @param delivery runs as a step of the receiver
 */
@API(status = API.Status.INTERNAL)
public record Packet(String what, boolean reliable, Runnable delivery) {}
