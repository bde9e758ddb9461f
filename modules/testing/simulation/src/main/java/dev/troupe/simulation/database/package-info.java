/**
 * A simulated database outside the nodes, for persistent actors that move between nodes. It holds
 * events, snapshots and durable states. Tests inject its faults through {@link
 * dev.troupe.simulation.database.SimulatedDatabase}.
 *
 * <p>It behaves like PostgreSQL behind a Pekko plugin. A request that arrives is executed even if
 * its node has crashed by then. Committed data is never lost. If two writers of one persistence id
 * use the same sequence number, the second violates a unique index and fails.
 */
package dev.troupe.simulation.database;
