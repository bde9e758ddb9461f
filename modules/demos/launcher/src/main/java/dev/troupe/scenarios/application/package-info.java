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
 * <p><b>Trace.</b> {@code call-ended} with operation, outcome and micros; {@code entity-started}
 * and {@code entity-stopped} with type and id; {@code singleton-started} and {@code
 * singleton-stopped} with name; {@code application-failed} with error.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.troupe.scenarios.application;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
