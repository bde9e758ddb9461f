/** Compares Troupe's circuit breaker with those of other libraries. */
package dev.troupe.benchmarks.peers.breaker;
