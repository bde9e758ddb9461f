/** Measures three nodes under ten times their capacity, and with a small CPU quota. */
@NullMarked
package dev.troupe.benchmarks.peers.overload;

import org.jspecify.annotations.NullMarked;
