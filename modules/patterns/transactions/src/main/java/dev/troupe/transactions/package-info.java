/** Sagas, outboxes and views. Start with {@link dev.troupe.transactions.Transactions}. */
package dev.troupe.transactions;
