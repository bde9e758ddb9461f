/**
 * Runs many seeds, for tests and for scripts: the threads, the replay flags, progress and results.
 */
package dev.troupe.simulation.sweep;
