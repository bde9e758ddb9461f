/** Measures the traffic that two replicas need to find and repair their differences. */
package dev.troupe.benchmarks.repair;
