/**
 * Adds to Artery, Pekko's transport: reconnection after a network outage, mutual TLS from PEM
 * files, and a rate limit for its warnings. The simulation has its own transport and uses none of
 * it.
 */
package dev.troupe.core.live.transport;
