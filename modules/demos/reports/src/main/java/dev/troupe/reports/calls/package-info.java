/** Draws the calls of a counterexample, with one lane per process. */
package dev.troupe.reports.calls;
