/**
 * The ports of a node on a real machine in a real Pekko cluster. An application passes a {@link
 * dev.troupe.core.live.LiveNode} to the protocols that it uses. This is the only package in {@code
 * core} that reads the system clocks and system randomness.
 */
package dev.troupe.core.live;
