/**
 * Workloads that test a node's local journal. {@link dev.troupe.scenarios.journal.Writer} sends the
 * notes 1, 2, 3 and so on to an event-sourced {@link dev.troupe.scenarios.noting.Notebook}, and a
 * {@link dev.troupe.scenarios.journal.View} reads them from the journal. There are no external
 * clients: the history is built from the nodes' trace events.
 */
package dev.troupe.scenarios.journal;
