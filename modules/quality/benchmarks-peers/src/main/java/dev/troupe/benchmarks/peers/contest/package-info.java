/** Runs builds of Troupe and their peers in alternating turns, and tabulates the results. */
@NullMarked
package dev.troupe.benchmarks.peers.contest;

import org.jspecify.annotations.NullMarked;
