/** Compares the cluster journal with PostgreSQL. */
package dev.troupe.benchmarks.peers.clusterjournal;
