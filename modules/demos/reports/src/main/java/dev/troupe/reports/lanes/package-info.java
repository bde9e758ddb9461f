/** Draws a whole run over time: leaders, faults, writes and latencies. */
package dev.troupe.reports.lanes;
