/**
 * <b>The nightly invoicing job</b>: a demo application, used by the scenario {@code zombie-leader}.
 *
 * <p><b>The problem.</b> One node must book the due invoices, each exactly once.
 *
 * <p><b>How it works.</b> {@code Consensus.runOnLeader} runs {@link
 * dev.troupe.demos.invoicing.InvoicingJob} on the leader of the group {@code jobs}. It has the
 * ledger persist its fencing token, then reads the due invoices, and then books them in batches.
 * Each booking has an idempotency key made of the leader's node and generation, and is retried
 * under that key until it gets a reply, so a lost reply books nothing twice.
 *
 * <p><b>Why a lease is not enough.</b> The lease is checked once, before a batch. The batch then
 * goes to a {@link dev.troupe.demos.invoicing.BatchSender}, which sends the invoices one by one and
 * cannot be cancelled. Checking before each invoice would narrow the window but not close it,
 * because a process can pause between any check and the send. A leader that pauses in the middle of
 * a batch therefore sends the rest when it resumes, and the ledger's fence makes that harmless.
 *
 * <p><b>Persisted.</b> Nothing; the ledger holds the due and booked invoices.
 *
 * <p><b>Trace.</b> {@code batch-started}, {@code batch-half-sent}, {@code batch-sent}, {@code
 * fenced-off}.
 */
package dev.troupe.demos.invoicing;
