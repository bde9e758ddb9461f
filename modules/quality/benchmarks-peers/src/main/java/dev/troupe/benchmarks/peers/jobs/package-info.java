/** Measures job queues beside db-scheduler. */
@NullMarked
package dev.troupe.benchmarks.peers.jobs;

import org.jspecify.annotations.NullMarked;
