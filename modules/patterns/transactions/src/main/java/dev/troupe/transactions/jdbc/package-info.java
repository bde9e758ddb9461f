/**
 * Joins the application's own SQL transactions: {@link dev.troupe.transactions.jdbc.SqlInbox}
 * deduplicates messages, and {@link dev.troupe.transactions.jdbc.PostgresResource} takes part in
 * two-phase commit.
 */
package dev.troupe.transactions.jdbc;
