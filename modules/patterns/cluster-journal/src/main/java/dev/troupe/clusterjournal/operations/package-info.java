/** The operations of {@code JournalAdmin}, one class each. Internal. */
package dev.troupe.clusterjournal.operations;
