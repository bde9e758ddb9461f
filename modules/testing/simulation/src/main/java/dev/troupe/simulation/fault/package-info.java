/**
 * The fault model that scripts and nemeses share. A {@link dev.troupe.simulation.fault.FaultAction}
 * is a fault of one node, and a {@link dev.troupe.simulation.fault.LinkRule} that of one link.
 * {@link dev.troupe.simulation.FaultExecutor} applies both to a simulation. A script or a nemesis
 * decides only where, when, and what happens if faults overlap.
 */
package dev.troupe.simulation.fault;
