/**
 * Pekko Persistence queries of the embedded journal, for Pekko Projections and other streams.
 *
 * <p><b>Problem.</b> An actor reads only its own events. A list of all open orders needs the events
 * of all actors, completely, promptly and without a database.
 *
 * <p><b>Guarantees.</b> {@link dev.troupe.journal.query.LogReadJournal} emits committed events, in
 * sequence for one id and in write order across ids. Live queries are notified; they do not poll.
 * An offset stays valid across restarts, cleaning, and an export and import. An offset from another
 * journal, or from a part of the log that was lost, fails the query.
 *
 * <p><b>Limits.</b> Deleted events are emitted only by tag and slice, and only while a registered
 * consumer has not seen them. The order across ids is the log's, not that of the timestamps.
 *
 * <p><b>Settings.</b> {@code troupe.read-journal}. Queries use the journal's in-memory index, so
 * none scans the whole log.
 *
 * <p><b>Scenario.</b> {@code slow-consumer}.
 *
 * <p><b>Sources.</b> Pekko's {@code persistence-query}.
 */
package dev.troupe.journal.query;
