/**
 * Measures the time to elect a new leader, for the timeout ranges of the Raft paper's figure 16.
 *
 * <p>{@link dev.troupe.benchmarks.elections.Trial} is one crash: the survivors are the real actors
 * in the simulation, and the leader is a script, as in the paper (§9.3). {@link
 * dev.troupe.benchmarks.elections.Times} holds the results of one range, and {@link
 * dev.troupe.benchmarks.elections.ElectionCurves} draws the figure's two plots.
 *
 * <p><b>Sources.</b> Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm"
 * (2014), §9.3 and figure 16; pre-vote is §9.6 of Ongaro's thesis.
 */
package dev.troupe.benchmarks.elections;
