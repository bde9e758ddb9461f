/**
 * Compares the commit rate of the replicated log with other Raft libraries.
 *
 * <p>A {@link dev.troupe.benchmarks.log.Contestant} is three members in one JVM, with real files
 * and loopback TCP, driven on the leader. {@link dev.troupe.benchmarks.log.Driver} keeps a fixed
 * number of commands in flight, {@link dev.troupe.benchmarks.log.FsyncCounter} counts fsyncs, and
 * {@link dev.troupe.benchmarks.log.LogMain} runs each contestant in its own JVM for several rounds.
 * The other libraries are in the module {@code benchmarks-peers}.
 */
package dev.troupe.benchmarks.log;
