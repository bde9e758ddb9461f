/** Serializes, copies, measures and compares the messages and events of simulated nodes. */
package dev.troupe.simulation.pekko.serialization;
