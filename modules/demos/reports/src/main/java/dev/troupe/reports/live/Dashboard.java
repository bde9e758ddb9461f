package dev.troupe.reports.live;

/**
 * Adds pictures of an application to the live page: its calls and actors, and those of the patterns
 * heartbeats, phi, gossip, hints and sagas that it runs.
 *
 * @param phiThreshold the phi at which the nodes suspect a peer
 */
public record Dashboard(double phiThreshold) {}
