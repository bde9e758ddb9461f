/** Compares the sagas of an application on the starter with DBOS, and measures waiting sagas. */
package dev.troupe.benchmarks.peers.sagas;
