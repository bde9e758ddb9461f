/** Measures failover on three JVMs, with {@code troupe-failover.conf} and with Pekko's defaults. */
package dev.troupe.benchmarks.failover;
