/**
 * Runs a user's {@link dev.troupe.workload.Workload} under a script. Its nodes are ordinary
 * applications, with their own class path and settings.
 *
 * <ul>
 *   <li>{@link dev.troupe.scenarios.application.ApplicationJob} makes a job of the class.
 *   <li>{@code ApplicationSettings} gives the settings the names of the script's nodes.
 *   <li>{@code ApplicationHost} starts the application in a node's guardian, in both worlds, and
 *       serves its operations. {@code RunningActors} reports its actors.
 *   <li>{@code ApplicationClients} schedules the turns of its clients.
 * </ul>
 *
 * <p><b>The path of a call.</b> {@code ApplicationNodes} starts the nodes, as JVMs with {@code
 * ApplicationMain} or in the simulation. On each, {@code ApplicationHost} adds one endpoint for all
 * operations. In the launcher, {@code Driver} begins a client's turn, and its {@code Session}
 * records the call in the history. The call reaches the endpoint over HTTP, or directly in the
 * simulation, and is JSON in both worlds. After the last fault, {@code Audit} reads from every
 * node, and {@code Run} evaluates the expectations. {@code ClusterCheck} uses the same {@code
 * Driver}. Its module does not know workloads, so it finds {@code WorkloadChecks} as a service.
 *
 * <p><b>Trace.</b> {@code call-ended} with operation, outcome and micros; {@code entity-started}
 * and {@code entity-stopped} with type and id; {@code singleton-started} and {@code
 * singleton-stopped} with name; {@code application-failed} with error.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.scenarios.application;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
