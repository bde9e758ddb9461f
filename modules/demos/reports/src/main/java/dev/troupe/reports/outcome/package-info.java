/** The verdicts of a scenario, as values, as JSON and as text for a terminal. */
package dev.troupe.reports.outcome;
