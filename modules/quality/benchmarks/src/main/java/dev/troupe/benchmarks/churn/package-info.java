/**
 * Measures the cost and the aftermath of a rolling restart: {@link
 * dev.troupe.benchmarks.churn.ChurnMain}.
 *
 * <p><b>Measured.</b> Each node's peak traffic in any ten seconds ({@link
 * dev.troupe.benchmarks.churn.TrafficMeter}), the time to converge, false failures, resurrected
 * members ({@link dev.troupe.benchmarks.churn.MembershipRecorder}), and leader changes. The real
 * actors run in the simulation ({@link dev.troupe.benchmarks.churn.ChurnRun}), as do naive twins,
 * one of which gossips whole views without a budget.
 *
 * <p><b>Run.</b> {@code scripts/benchmark churn}. The results are in
 * modules/quality/benchmarks/results and do not depend on the machine.
 */
package dev.troupe.benchmarks.churn;
