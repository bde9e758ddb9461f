/**
 * Measures the cost of coordination: {@link dev.troupe.benchmarks.coordination.CoordinationMain}.
 *
 * <p><b>Run.</b> {@code scripts/benchmark coordination}. The results are in
 * modules/quality/benchmarks/results.
 */
package dev.troupe.benchmarks.coordination;
