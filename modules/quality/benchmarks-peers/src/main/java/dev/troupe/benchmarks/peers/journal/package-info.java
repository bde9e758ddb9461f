/** Compares Troupe's journal with other embedded journals for Pekko. */
package dev.troupe.benchmarks.peers.journal;
