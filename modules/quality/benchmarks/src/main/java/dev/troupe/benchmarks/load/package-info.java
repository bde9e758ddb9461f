/**
 * Shared code for benchmarks on real JVMs: nodes started as by {@code troupe up} ({@link
 * dev.troupe.benchmarks.load.Jvms}), an HTTP client ({@link dev.troupe.benchmarks.load.Api}), and a
 * closed-loop load generator ({@link dev.troupe.benchmarks.load.ClosedLoop}). Measurements that
 * need no nodes run in {@link dev.troupe.benchmarks.load.Forks}.
 */
package dev.troupe.benchmarks.load;
