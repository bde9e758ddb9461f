/**
 * Runs a script in a world: starts the nodes and the clients, injects the faults, waits for the
 * system to settle, and returns the recording. It checks no properties, but reports what makes a
 * run inconclusive: a fault that could not be injected, or a result that was not final.
 *
 * <ul>
 *   <li>{@link dev.troupe.harness.run.Run} has the phases of a run and their time limits.
 *   <li>{@link dev.troupe.harness.run.Clients} is the interface that a workload implements.
 *   <li>{@code FaultPlan} injects and heals faults on time, {@code ActiveFaults} combines
 *       overlapping faults, and {@code Targets} and {@code Leader} resolve their targets.
 *   <li>{@link dev.troupe.harness.run.RandomFaults} adds random faults to a script.
 * </ul>
 *
 * <p>Everything runs on the world's event loop, so calls and faults have one total order. If the
 * nodes do not start or elect no leader, a {@link dev.troupe.harness.world.WorldException} is
 * thrown.
 *
 * <p>The division into workload, nemesis (here: faults), history and checkers is Jepsen's.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.run;

import org.apiguardian.api.API;
