/**
 * Measures the speed of the simulation.
 *
 * <p><b>Measured.</b> Whole simulations ({@link dev.troupe.benchmarks.simulation.SuiteMain}), each
 * in its own JVM: messages and virtual seconds per CPU second of the simulation's thread, the
 * memory of an idle node, and startup time. JMH measures the kernel's parts ({@link
 * dev.troupe.benchmarks.simulation.KernelBenchmark}).
 *
 * <p><b>Counted.</b> A message is anything that an actor receives: a timer tick, or a message from
 * another node, which counts once although it takes several steps. The CPU time of garbage
 * collector and compiler threads is excluded.
 *
 * <p><b>Run.</b> {@code scripts/benchmark}. The results are in modules/quality/benchmarks/results.
 */
package dev.troupe.benchmarks.simulation;
