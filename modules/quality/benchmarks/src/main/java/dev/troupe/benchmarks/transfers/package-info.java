/** Measures the throughput of two-phase commit on three JVMs. */
package dev.troupe.benchmarks.transfers;
