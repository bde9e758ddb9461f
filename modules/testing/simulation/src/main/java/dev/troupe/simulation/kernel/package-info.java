/**
 * The event loop on which the simulation runs.
 *
 * <p><b>Problem.</b> A failure that needs one interleaving out of billions does not recur when the
 * program runs again.
 *
 * <p><b>Guarantee.</b> One {@link dev.troupe.simulation.kernel.Loop} runs on one thread, and its
 * clock advances only when no task is ready. The seed determines the order of tasks that are ready
 * at the same time.
 *
 * <p><b>Classes.</b> A {@link dev.troupe.simulation.kernel.Task} is a step, owned by a {@link
 * dev.troupe.simulation.kernel.Host}. {@link dev.troupe.simulation.kernel.Cpu} makes steps take
 * time, and {@link dev.troupe.simulation.kernel.Lane} keeps them in order. {@link
 * dev.troupe.simulation.kernel.Seeds} derives a random stream per purpose, and {@link
 * dev.troupe.simulation.kernel.RunTrace} hashes the run.
 *
 * <p><b>Errors.</b> The first problem stops the run.
 *
 * <p><b>Sources.</b> Zhou et al., "FoundationDB", SIGMOD 2021, section 4.1; Scott et al.,
 * "Minimizing Faulty Executions of Distributed Systems", NSDI 2016.
 */
package dev.troupe.simulation.kernel;
