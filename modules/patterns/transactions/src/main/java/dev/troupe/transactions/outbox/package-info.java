/**
 * <b>Transactional Outbox</b> (Richardson, <i>Microservices Patterns</i>, 2018) for event-sourced
 * actors: the journal is the outbox table.
 *
 * <p><b>Problem.</b> An actor changes its state and notifies other services. If its node crashes
 * between the two, they never learn of the change. If it notifies them first, they may learn of a
 * change that never happened.
 *
 * <p><b>Guarantees.</b> The message for every tagged event is delivered at least once, whatever
 * crashes. Messages with the same key, by default the persistence id, are delivered in order. A
 * receiver that deduplicates by {@link dev.troupe.transactions.outbox.Message#id()} applies each
 * exactly once, and needs only the last sequence number per key.
 *
 * <p><b>How it works.</b> The application tags the events to publish. The outbox reads them from
 * the journal, sends different keys in parallel, and persists its offset after the
 * acknowledgements. The embedded journal and the cluster journal retain unsent events even if their
 * actors delete them.
 *
 * <p><b>An example of progress.</b> The outbox has read four events:
 *
 * <pre>
 * offset  message  state
 *     10  a/1      acknowledged
 *     20  b/1      in flight
 *     30  a/2      acknowledged
 *     40  c/1      dead letter
 * </pre>
 *
 * <p>It persists offset 10, the last one before the oldest message that is not <em>settled</em>,
 * that is, neither acknowledged nor stored as or behind a dead letter. It also persists that {@code
 * a} is settled up to 2 and {@code c} up to 1, and the dead letter itself. After a crash it reads
 * from offset 10, sends {@code b/1} again, and skips the other two. Once {@code b/1} is
 * acknowledged, the offset becomes 30. It stays before the last event read, because an event
 * adapter may split that event into parts that have not all arrived. The entries per key are
 * evicted as the offset moves on.
 *
 * <p><b>In the source.</b> Start with {@code OutboxActor}. {@code OutboxState} is what it persists,
 * and {@code OffsetTracker} decides how far the offset may move.
 *
 * <p><b>Dead letters.</b> A message that is refused, or has used up its attempts, becomes a dead
 * letter. Later messages with the same key wait behind it until an operator redrives or drops it.
 * Other keys do not wait. Beyond {@code troupe.outbox.max-waiting}, the messages of such keys stay
 * in the journal, and are read again later ({@code Overflow}).
 *
 * <p><b>Not guaranteed.</b> Order between keys. That a dropped message never arrived: an attempt
 * may have, without an acknowledgement. Deleted events beyond {@code troupe.journal.consumer-lag}:
 * an outbox that lags further loses them, reports the trace event {@code outbox-cut-off}, and
 * continues with the rest. Unique sequence numbers after the sender's journal is lost; see {@link
 * dev.troupe.transactions.outbox.Message#uniqueId()}.
 *
 * <p><b>API.</b> {@link dev.troupe.transactions.outbox.Outbox} starts an outbox, reports its
 * status, manages its dead letters and resets its offset. A {@link
 * dev.troupe.transactions.outbox.Sink} is the destination: actors, an HTTP endpoint or your own
 * code. A {@link dev.troupe.transactions.outbox.Topic} is a durable, deduplicated log of messages.
 *
 * <p><b>Persisted.</b> Under {@code outbox|NAME}: the progress, by default at most ten times a
 * second, and the dead letters with the messages behind them. By a topic: every message,
 * permanently.
 *
 * <p><b>Settings.</b> {@code troupe.outbox} in {@code reference.conf}.
 *
 * <p><b>Scenario.</b> {@code lost-event}; in its naive twin, nodes persist an event and send it
 * once without retrying.
 *
 * <p><b>Split events.</b> If an event adapter splits an event, its parts are sent in order. Each
 * part after the first has a suffix in its key, as in {@code order|17#part-1}, so that receivers do
 * not discard it as a duplicate.
 *
 * <p><b>Slow sends.</b> A handler is interrupted after 2 minutes, or after {@code
 * troupe.outbox.timeout} if you set that. At a shutdown, the sends in flight get 50 s to finish, or
 * 10 s without {@code troupe.conf}, and a failure during that time uses no attempt. A webhook's
 * {@code Retry-After} is honored for up to an hour.
 *
 * <p><b>Workers</b> divide the persistence ids among the nodes, and each has its own {@code
 * max-in-flight}. One node still reads the events and keeps the offset, so any deploy can change
 * their number. They do not speed up a single busy actor; the lanes of {@code Outbox.start} do.
 *
 * <p><b>When an outbox does not advance,</b> {@code Outbox.status} gives the reason:
 *
 * <ul>
 *   <li>The node cannot deserialize an event. Its key waits, without using attempts, until you
 *       deploy a build that can, or drop the message. With event adapters, lanes, or a journal that
 *       is not Troupe's, all keys wait.
 *   <li>The journal rejects the offset, for example because the events were copied from another
 *       journal. {@code resetOffset} starts again from the first event, so first check that the
 *       receivers still recognize the earlier messages as duplicates.
 *   <li>An event is corrupt on disk. It is not skipped, because its message would be lost. The log
 *       names the file, and later messages wait until you restore it or replace the disk. The
 *       outbox of a choreography stops its actor instead.
 *   <li>A lane function blocks. No further event is read until it returns or times out, so compute
 *       the lane from the event alone.
 *   <li>More than {@code max-waiting} messages wait behind failing ones. The stored offset stays
 *       before them, so the journal retains deleted events from there on. Retry or drop the failing
 *       messages to free that space.
 * </ul>
 *
 * <p><b>Which journal is read.</b> An outbox reads the read journal of the default journal, unless
 * you set {@code troupe.outbox.read-journal}. Without that setting, the low-level {@code
 * Outbox.start} reads the embedded journal instead if that has any of its events, and logs a
 * warning. It never reads both, so use the setting if both have the tag. An offset belongs to one
 * journal, so reset it after a change.
 *
 * <p>If the sender to a {@code Topic} has lost its journal, make sure that its clock is later than
 * the lost events, because the topic recognizes new events by their timestamps.
 */
package dev.troupe.transactions.outbox;
