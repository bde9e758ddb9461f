/**
 * Compares the log with a plain file that gets the same bytes, threads and fsyncs, but has no
 * checksums, segments or durability markers.
 */
package dev.troupe.benchmarks.barelog;
