/**
 * <b>Hinted Handoff</b> (DeCandia et al., "Dynamo", SOSP 2007, §4.6; Cassandra's hints).
 *
 * <p><b>Problem.</b> A replica is down for a minute while the others acknowledge writes. When it
 * returns, it serves stale values to clients that read from it alone, until each key happens to be
 * written again.
 *
 * <p><b>Guarantees.</b> The coordinator of a write persists a <i>hint</i> for each replica that did
 * not acknowledge it, before replying to the client. That replica is the hint's <i>target</i>. When
 * the target is healthy again, the hints are replayed in order, with limits on their rate and on
 * the number in flight. A hint is deleted only after the target has persisted it; a crash of the
 * coordinator only delays it. Hints count towards no consistency level except {@code SLOPPY}, for
 * which other nodes (<i>stand-ins</i>) store them too.
 *
 * <p>A hint is merged into the target's state, so a late or duplicate one cannot undo a newer write
 * or delete. For that reason tombstones are kept longer than hints: {@code
 * troupe.anti-entropy.tombstone-ttl} must exceed {@code window}.
 *
 * <p><b>Dropped hints.</b> A hint is dropped if it is older than {@code window} or if there is no
 * space for it. Its key is then counted and <i>marked</i>. Once the target is available, this
 * node's anti-entropy compares the target with the other replicas of the marked partitions, at its
 * next scheduled step, and the marks are cleared. Hints for a node that has left the ring are
 * deleted.
 *
 * <p><b>Handover.</b> A node that leaves the cluster gracefully sends its hints to their targets
 * or, failing that, to other nodes, trying one after the other. {@code HintedStore} sends {@code
 * HandOver} during coordinated shutdown, and waits for at most {@code handover-timeout}. What
 * remains stays on disk and is replayed if the node returns.
 *
 * <p><b>Not guaranteed.</b> A write that was not acknowledged may have no hints, since its
 * coordinator may crash first. A hint's age is measured by wall clocks, so a wrong clock leaves
 * hints to anti-entropy early. After a crash, one page may be replayed again. Hints are sent in
 * order, but different partitions apply them concurrently.
 *
 * <p><b>Storage.</b> A million hints fit neither in memory nor in a snapshot, so they are stored in
 * <i>pages</i>: small event-sourced actors that run only while they are written or read. {@code
 * HintsKeeper} has one {@code TargetActor} per target, which persists only the list of pages and
 * the marks. Hints that arrive during one write to disk are batched into the next, so they share an
 * event and an fsync. A replayed page is deleted from disk before its slot is reused, so {@code
 * max-megabytes} reflects real disk use.
 *
 * <p><b>The path of a hint.</b> {@code Intake} accepts it, {@code HintBatcher} batches it, and the
 * {@code PageActor} of the <i>open</i> page persists it. A page is <i>sealed</i> when it is full,
 * as soon as it could be replayed, or when all its hints have expired. {@code PageReading} loads
 * the oldest sealed page, {@code Replay} decides which hints to send, and {@code Delivery} sends
 * them. When each hint is acknowledged or has expired, the page is deleted and then <i>closed</i>,
 * which frees its <i>slot</i>: the number in its persistence id.
 *
 * <p><b>Names in the protocol.</b> <i>Kept</i> means persisted, <i>left over</i> means marked for
 * anti-entropy, <i>away</i> and <i>back</i> mean unhealthy and healthy again, and <i>figures</i>
 * are metrics.
 *
 * <p><b>Protocol.</b> {@link dev.troupe.replication.hints.Hints}: {@code Keep} from the
 * coordinator; {@code Away} and {@code Back} from the failure detector; {@code GetFigures}, {@code
 * GetLeftOver} and {@code HandOver} from anywhere. Between nodes: {@code Replica.Merge} to the
 * target, and {@code Take} to a stand-in or to a node that takes hints over. {@link
 * dev.troupe.replication.hints.HintedStore} connects all parts. Without a failure detector, a
 * target is probed with one hint every {@code retry-interval}.
 *
 * <p><b>Trace.</b> {@code hints-replayed} for the hints that their target has acknowledged, {@code
 * hints-transferred} for those that another node took or whose target left the ring, {@code
 * hints-left-over}, and the node's {@code hints-handed-over}. The measurement {@code hints-waiting}
 * reports the backlog.
 *
 * <p><b>Settings.</b> {@code troupe.hints} in {@code reference.conf}.
 *
 * <p><b>Scenario.</b> {@code down-for-a-while}. Its naive twin is the store with {@code
 * Hinting.none()}.
 */
package dev.troupe.replication.hints;
