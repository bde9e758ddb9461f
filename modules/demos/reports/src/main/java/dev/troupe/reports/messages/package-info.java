/** Selects the decisive interval of a run, and draws its messages as a Lamport diagram. */
package dev.troupe.reports.messages;
