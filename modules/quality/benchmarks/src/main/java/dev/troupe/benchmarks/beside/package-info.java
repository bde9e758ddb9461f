/** Compares the store with Pekko Distributed Data on the same nodes. */
package dev.troupe.benchmarks.beside;
