/**
 * Checkers of the invoicing workload: clients submit invoices, a nightly job books them, a ledger
 * stores both.
 *
 * <p>{@link dev.troupe.scenarios.fencing.checkers.EveryInvoiceOnce}: nothing is booked twice,
 * nothing is left out. {@link dev.troupe.scenarios.fencing.checkers.NothingAcknowledgedIsLost}:
 * what the ledger accepted stays visible. {@link
 * dev.troupe.scenarios.fencing.checkers.OneWriterPerGeneration}: the election gave each generation
 * to one node.
 *
 * <p><b>Format.</b> {@code submit} with {@code {"invoice":"c1/17","customer":"Ada","cents":1200}};
 * {@code read-ledger}, whose {@code ok} has {@code {"due":[{"invoice":"c1/18"}],
 * "booked":[{"number":1,"invoice":"c1/17","customer":"Ada","cents":1200,"generation":1,
 * "writer":"node-1"}]}}. Numbers count the ledger's entries from 1, in its order.
 *
 * <p><b>Errors.</b> {@link dev.troupe.checkers.history.HistoryException} for other formats.
 *
 * <p><b>Sources.</b> The failure is Kleppmann's, "How to do distributed locking" (2016): a paused
 * lock holder resumes and writes.
 */
@API(status = API.Status.INTERNAL)
package dev.troupe.scenarios.fencing.checkers;

import org.apiguardian.api.API;
