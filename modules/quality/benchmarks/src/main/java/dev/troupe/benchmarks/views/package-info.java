/** Measures how fast a view is built from a journal, and its query latency during a rebuild. */
package dev.troupe.benchmarks.views;
