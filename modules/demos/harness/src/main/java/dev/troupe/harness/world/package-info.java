/**
 * The interface between a script and the system that it runs on: a {@link
 * dev.troupe.harness.world.World} of real JVMs or of simulated nodes, and the faults that both
 * support.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.harness.world;

import org.apiguardian.api.API;
