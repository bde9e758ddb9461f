/** Measures the throughput of an outbox. */
package dev.troupe.benchmarks.outbox;
