/**
 * Runs a script in the deterministic simulation: the same classes as on real nodes, in one thread,
 * controlled by one seed.
 *
 * <p>Faults mean the same as in {@link dev.troupe.harness.cluster}, except that a crash also loses
 * data that was not fsynced. After a pause, all overdue work runs at once. A partitioned link holds
 * its messages until it heals, as TCP would. A node that exits is restarted after 0.5 s. The nodes
 * form a Pekko cluster only on request; otherwise no node is ever downed.
 *
 * <p>Nondeterministic code causes a {@link dev.troupe.simulation.SimulationFailure}.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.simulated;

import org.apiguardian.api.API;
