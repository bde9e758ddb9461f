/**
 * Measures the time to store and replay a million hints ({@link
 * dev.troupe.benchmarks.store.HintsMain}).
 *
 * <p><b>Measured.</b> Hints are produced by a writer inside the node ({@link
 * dev.troupe.benchmarks.store.WritingNode}), because a million HTTP requests would mostly measure
 * HTTP. JVMs, journals and disks are still real ({@link dev.troupe.benchmarks.store.HintsRun}).
 *
 * <p><b>Run.</b> {@code scripts/benchmark hints}. The results are in
 * modules/quality/benchmarks/results.
 */
package dev.troupe.benchmarks.store;
