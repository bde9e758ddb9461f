/** Compares the speed and the idle cost of membership with Serf and a bare Pekko Cluster. */
@NullMarked
package dev.troupe.benchmarks.peers.membership;

import org.jspecify.annotations.NullMarked;
