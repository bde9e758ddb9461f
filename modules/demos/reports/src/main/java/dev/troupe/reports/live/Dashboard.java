package dev.troupe.reports.live;

/**
 * Adds pictures of heartbeats, phi, gossip, hints and sagas to the live page. The nodes must run
 * all five, and trace the measurement {@code heartbeat-received}.
 *
 * @param phiThreshold the phi at which the nodes suspect a peer
 */
public record Dashboard(double phiThreshold) {}
