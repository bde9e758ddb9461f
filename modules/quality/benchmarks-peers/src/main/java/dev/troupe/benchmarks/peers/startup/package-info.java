/** Measures the time until three new nodes have run their first saga. */
@NullMarked
package dev.troupe.benchmarks.peers.startup;

import org.jspecify.annotations.NullMarked;
