/**
 * Runs many seeds, for tests and for scripts: the threads, the replay flags, progress and results,
 * and which faults each run leaves out.
 */
package dev.troupe.simulation.sweep;
