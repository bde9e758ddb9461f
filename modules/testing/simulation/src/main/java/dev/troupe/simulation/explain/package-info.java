/**
 * Explains why a run failed.
 *
 * <p><b>Problem.</b> A failing run has dozens of faults and a hundred thousand steps, and only a
 * few of them matter.
 *
 * <p><b>Method.</b> {@link dev.troupe.simulation.explain.FaultShrinker} repeats the run with fewer
 * faults, using {@link dev.troupe.simulation.explain.DeltaDebugging}. The smallest failing run is
 * then repeated with a {@link dev.troupe.simulation.explain.Recorder}, which notes each action of
 * the application as an {@link dev.troupe.simulation.explain.Entry} with its cause. No other run is
 * recorded. {@code Selection} chooses the entries that fit on a screen, and {@link
 * dev.troupe.simulation.explain.Explanation} renders them as text and as a page.
 *
 * <p><b>Not guaranteed.</b> The shrunk run fails in the same way, but not necessarily because of
 * the same defect. The causal chain follows messages, futures, timers, journal writes and the order
 * of each actor's actions. What an actor keeps in its state is invisible, so the few earlier
 * actions that are shown are chosen by heuristics. A message that waited in a stash is linked to
 * the event that it persists, but not to other effects.
 *
 * <p><b>Sources.</b> Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input",
 * TSE 2002; Scott et al., "Minimizing Faulty Executions of Distributed Systems", NSDI 2016;
 * Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM 1978.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.simulation.explain;

import org.apiguardian.api.API;
