package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The leader's view of one follower. The leader probes with one message at a time until it knows
 * where the logs match, and then pipelines. It reads compacted entries from its disk, and sends a
 * snapshot if they are gone.
 */
final class Progress {

  /** The replication mode. */
  enum By {
    PROBE,
    REPLICATE,
    SNAPSHOT
  }

  /** The inverse weight of a new round-trip sample (RFC 6298 §2). */
  private static final int SMOOTHING = 8;

  private record Flight(long last, long bytes) {}

  private final NodeId node;
  private final long identity;
  private By by = By.PROBE;

  /** The last index known to be on the follower's disk. */
  private long match;

  private long next;
  private final long barrier;

  /** A message with a later sending time was sent after {@link #match} was acknowledged. */
  private long matchKnownAt = Long.MAX_VALUE;

  // The pipeline

  private final Deque<Flight> flights = new ArrayDeque<>();
  private long bytesInFlight;
  private long entriesSentAt = Long.MIN_VALUE;

  /** Since when a response is outstanding, or {@link Long#MAX_VALUE} if none is. */
  private long outstandingSince = Long.MAX_VALUE;

  // The snapshot in transfer. It is kept here, so that a newer snapshot does not replace it.

  private Optional<Snapshot> sending = Optional.empty();
  private long offset;

  // Compacted entries that were read for this follower, or null
  private Log page;
  private boolean isLoading;

  // The latest response

  private long acknowledged = Long.MIN_VALUE;
  private long answeredAt = Letter.Append.NEVER;
  private long roundTrip;
  private int supportedLevel = FeatureLevel.INITIAL;

  final CommitDemand demand = new CommitDemand();

  /**
   * @param identity the identity of the follower's journal
   */
  Progress(NodeId node, long identity, long next) {
    this.node = node;
    this.identity = identity;
    this.next = next;
    this.barrier = next;
  }

  /** The index of the first entry that is appended after the leader learned of this journal. */
  long barrier() {
    return barrier;
  }

  NodeId node() {
    return node;
  }

  long identity() {
    return identity;
  }

  /** The feature level in the follower's latest message. */
  int supportedLevel() {
    return supportedLevel;
  }

  void supports(int level) {
    supportedLevel = level;
  }

  By by() {
    return by;
  }

  long match() {
    return match;
  }

  long next() {
    return next;
  }

  /** The sending time of the newest message that the follower responded to. */
  long acknowledged() {
    return acknowledged;
  }

  boolean hasAnswered() {
    return acknowledged != Long.MIN_VALUE;
  }

  /** The time of the latest response, on the follower's clock. */
  long answeredAt() {
    return answeredAt;
  }

  /**
   * Records a response to a message sent at {@code sentAt}. {@code at} is on the follower's clock.
   */
  void answered(long sentAt, long at, long now) {
    long sample = Math.max(0, now - sentAt);
    roundTrip =
        acknowledged == Long.MIN_VALUE ? sample : roundTrip + (sample - roundTrip) / SMOOTHING;
    acknowledged = Math.max(acknowledged, sentAt);
    answeredAt = at; // not the maximum: a follower's clock starts again when it restarts
  }

  /**
   * Returns the smoothed round-trip time, including the follower's disk write. It is empty if the
   * follower has responded to no message sent since the given time.
   */
  Optional<Duration> roundTrip(long since) {
    return acknowledged < since ? Optional.empty() : Optional.of(Duration.ofNanos(roundTrip));
  }

  /** Whether another message with entries may be sent now. */
  boolean hasCapacity(ReplicatedLogSettings.Pipeline limits) {
    return !isLoading
        && switch (by) {
          case PROBE -> flights.isEmpty();
          case REPLICATE -> flights.size() < limits.depth() && bytesInFlight < limits.bytes();
          case SNAPSHOT -> false;
        };
  }

  /** Returns the log or the page that has the next entry, or null if neither has. */
  Log source(Log log) {
    if (page != null && (next <= page.base() || next > page.lastIndex())) {
      page = null;
    }
    return next > log.base() ? log : page;
  }

  void startLoading() {
    isLoading = true;
  }

  void loaded(Log read) {
    page = read;
    isLoading = false;
  }

  long entriesSentAt() {
    return entriesSentAt;
  }

  /** Records that the entries up to {@code last} were sent. */
  void sent(long last, long bytes, long now) {
    flights.addLast(new Flight(last, bytes));
    bytesInFlight += bytes;
    entriesSentAt = now;
    if (by == By.REPLICATE) {
      next = last + 1;
    }
    outstandingSince = Math.min(outstandingSince, now);
  }

  /**
   * Whether this rejection proves that the follower has lost entries which it acknowledged. A
   * rejection without a hint answers a message of an earlier term, and proves nothing.
   */
  boolean hasLostEntries(Letter.AppendAnswer rejection) {
    return rejection.hint() > 0
        && rejection.previous() <= match
        && rejection.sentAt() > matchKnownAt;
  }

  /**
   * Records that the follower has the log on disk up to {@code newMatch}.
   *
   * @param lastSentAt the sending time of the leader's latest message
   */
  void accepted(long newMatch, long lastSentAt, long now) {
    if (newMatch <= match && by != By.PROBE) {
      return;
    }
    if (newMatch > match) {
      matchKnownAt = lastSentAt;
    }
    match = Math.max(match, newMatch);
    if (by != By.REPLICATE) {
      become(By.REPLICATE);
      next = match + 1;
    }
    next = Math.max(next, match + 1);
    while (!flights.isEmpty() && flights.getFirst().last() <= match) {
      bytesInFlight -= flights.removeFirst().bytes();
    }
    outstandingSince = flights.isEmpty() ? Long.MAX_VALUE : now;
  }

  /**
   * Records that the follower lacks the preceding entry, or has a conflicting one.
   *
   * @param previous the index of that entry
   * @param hint the first index at which the logs may differ
   * @return false if the response is stale
   */
  boolean rejected(long previous, long hint) {
    boolean stale =
        switch (by) {
          case PROBE -> previous != next - 1;
          case REPLICATE -> previous <= match;
          case SNAPSHOT -> true;
        };
    if (!stale) {
      become(By.PROBE);
      next = Math.max(match + 1, Math.min(hint, previous));
    }
    return !stale;
  }

  /** Whether a response has been outstanding for so long that a message was probably lost. */
  boolean isOverdue(long now, long timeout) {
    return outstandingSince != Long.MAX_VALUE && now - outstandingSince >= timeout;
  }

  void resendAll(long now) {
    if (by == By.SNAPSHOT) {
      outstandingSince = now;
    } else {
      // An unanswered probe says nothing about the follower's log, and a new leader's match is 0.
      next = by == By.PROBE ? next : match + 1;
      become(By.PROBE);
    }
  }

  private void become(By other) {
    by = other;
    flights.clear();
    bytesInFlight = 0;
    outstandingSince = Long.MAX_VALUE;
    sending = Optional.empty();
    offset = 0;
  }

  void sendSnapshot(Snapshot snapshot, long now) {
    become(By.SNAPSHOT);
    sending = Optional.of(snapshot);
    outstandingSince = now;
  }

  Optional<Snapshot> sending() {
    return sending;
  }

  long offset() {
    return offset;
  }

  /** Records how many bytes of the snapshot the follower has, and returns whether that is new. */
  boolean received(long index, long bytes, long now) {
    boolean current = sending.map(snapshot -> snapshot.index() == index).orElse(false);
    if (!current || bytes == offset) {
      return false;
    }
    offset = bytes;
    outstandingSince = now;
    return true;
  }
}
