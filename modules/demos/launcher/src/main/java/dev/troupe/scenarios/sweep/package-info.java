/**
 * Sweeps: one script simulated with many seeds, with one thread per core.
 *
 * <ul>
 *   <li>{@link dev.troupe.scenarios.sweep.SeedSweep} runs the seeds and writes each outcome to a
 *       file, one JSON object per line.
 *   <li>{@link dev.troupe.scenarios.sweep.SweepWorker} runs them for the mutation tester. It exits
 *       when its standard input closes, and therefore with the launcher.
 *   <li>{@link dev.troupe.scenarios.sweep.SweepOutcome} combines the outcomes into a verdict.
 *   <li>{@link dev.troupe.scenarios.sweep.KeptSeeds} are regression seeds. Every sweep runs them
 *       first, and the tests run them too.
 * </ul>
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.sweep;

import org.apiguardian.api.API;
