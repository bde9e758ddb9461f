/** Counts what happened in a run, for the conditions and metrics of the workloads. */
package dev.troupe.scenarios.statistics;
