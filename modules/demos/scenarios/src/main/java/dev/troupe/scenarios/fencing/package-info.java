/**
 * The workload {@code invoicing} ({@link dev.troupe.scenarios.fencing.Invoicing}): each client
 * submits invoices to one node, one at a time, and the ledger is read at the end.
 */
package dev.troupe.scenarios.fencing;
