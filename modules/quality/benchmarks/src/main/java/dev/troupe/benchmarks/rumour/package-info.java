/**
 * Measures the time and cost for a change to reach all members: {@link
 * dev.troupe.benchmarks.rumour.RumourMain}.
 *
 * <p><b>Measured.</b> Time, messages and bytes for different cluster sizes, fan-outs and loss
 * rates, using only the protocol state ({@link dev.troupe.benchmarks.rumour.StateLoop}). The same
 * with the real actors in the simulation, to show that both agree ({@link
 * dev.troupe.benchmarks.rumour.SimulatedRun}). The cost of three kinds of digest ({@link
 * dev.troupe.benchmarks.rumour.Digests}).
 *
 * <p><b>Run.</b> {@code scripts/benchmark rumour}. The results are in
 * modules/quality/benchmarks/results and do not depend on the machine.
 */
package dev.troupe.benchmarks.rumour;
