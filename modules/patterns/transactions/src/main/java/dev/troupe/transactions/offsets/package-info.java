/**
 * Internal: how outboxes and views store their position in a stream of events, and resume from it.
 */
package dev.troupe.transactions.offsets;
