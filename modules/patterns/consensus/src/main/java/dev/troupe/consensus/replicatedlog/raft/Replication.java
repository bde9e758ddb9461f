package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.quorum.Joint;
import dev.troupe.consensus.quorum.Quorum;
import dev.troupe.consensus.quorum.QuorumHealth;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.Internal;
import dev.troupe.consensus.replicatedlog.Letter;
import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.Chunk;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Follower;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.consensus.replicatedlog.Snapshot;
import dev.troupe.consensus.replicatedlog.raft.Progress.By;
import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Replicates the leader's log to each follower independently. A follower that the quorum does not
 * need is <em>spare</em>, and may be sent entries less often: see {@code StateMachine.spareLag}.
 */
final class Replication {

  /** The maximum lag of a spare follower, in entries, so that the log is not compacted past it. */
  private static final int MAX_HELD_BACK = 32;

  private static final Comparator<Progress> BY_MATCH =
      Comparator.comparingLong(Progress::match).thenComparing(Progress::node);

  private final Server server;
  private final ReplicatedLogSettings.Pipeline limits;
  private final long spareLag;
  private final TreeMap<NodeId, Progress> followers = new TreeMap<>();

  /** The sending time of the newest message. No two messages have the same. */
  private long lastSentAt;

  /** What the latest heartbeat round added to the interval. It is no silence of the followers. */
  private long heartbeatDelay;

  Replication(Server server, long now) {
    this.server = server;
    this.limits = server.settings.pipeline();
    this.spareLag = server.machine.user.spareLag().toNanos();
    this.lastSentAt = now - 1;
    followMembers();
  }

  /** Tracks exactly the members of the current configuration. */
  void followMembers() {
    var members = server.members().all();
    members.remove(server.self);
    followers.keySet().retainAll(members);
    for (NodeId node : members) {
      followers.computeIfAbsent(
          node, n -> progress(n, server.members().identities().getOrDefault(n, 0L)));
    }
  }

  private Progress progress(NodeId node, long identity) {
    return new Progress(node, identity, server.log.lastIndex() + 1);
  }

  /** Returns the node's progress, or null if it is not a member. */
  Progress of(NodeId node) {
    return followers.get(node);
  }

  /** As {@link #of(NodeId)}, but resets the progress if the node now has another journal. */
  Progress of(NodeId node, long identity) {
    Progress known = followers.get(node);
    if (known != null && known.identity() != identity) {
      followers.put(node, progress(node, identity));
      if (replaced().contains(node)) {
        server.warn(
            "Voter %s of group %s came back without the journal that the group knows. It has no vote until it has caught up and this leader has re-admitted it."
                .formatted(node, server.group));
      }
    }
    return followers.get(node);
  }

  /**
   * Handles a follower that has lost entries which it acknowledged. It is asked to give up its
   * vote. A build that does not know that message keeps its vote, and is only sent the entries
   * again.
   */
  void lostEntries(Progress follower) {
    server.report("follower-lost-entries", "follower", follower.node().name());
    server.warn(
        "Member %s of group %s has lost entries that it acknowledged, up to index %d. Its disk is an old copy or ignores fsync. It catches up from this leader."
            .formatted(follower.node(), server.group, follower.match()));
    if (follower.supportedLevel() >= FeatureLevel.LEVEL_1) {
      server.send(follower.node(), new Letter.EntriesLost(follower.identity()));
    } else {
      probeFromEnd(follower);
    }
  }

  /** Resets the follower's progress, so that the next message names this log's last entry. */
  void probeFromEnd(Progress follower) {
    followers.put(follower.node(), progress(follower.node(), follower.identity()));
  }

  /** The index up to which a member is known to have the log on disk. */
  long stored(NodeId node) {
    if (node.equals(server.self)) {
      return server.disk.lastIndex();
    }
    return followers.containsKey(node) ? followers.get(node).match() : 0;
  }

  long lastSentAt() {
    return lastSentAt;
  }

  private long stamp(long now) {
    lastSentAt = Math.max(now, lastSentAt + 1);
    return lastSentAt;
  }

  /** Sends each follower the entries that it lacks, as far as its pipeline allows. */
  void replicate(long now, long sure) {
    followers.values().forEach(follower -> replicate(follower, now, sure));
  }

  /**
   * Sends each follower its missing entries and then a heartbeat. Entries are acknowledged only
   * once they are on disk, so the heartbeat keeps the lease alive while disks stall.
   */
  void broadcast(long now, long sure) {
    stamp(now); // a round counts even if there are no followers
    for (Progress follower : followers.values()) {
      sendEntries(follower, now, sure);
      server.send(follower.node(), heartbeat(follower, now, sure));
    }
  }

  /**
   * @param sure until when this leader holds its lease and knows its commit index; see {@link
   *     Append}
   */
  void replicate(Progress follower, long now, long sure) {
    if (!mayWait(follower, now)) {
      sendEntries(follower, now, sure);
    }
  }

  private boolean mayWait(Progress follower, long now) {
    return now < follower.entriesSentAt() + spareLag
        && follower.by() == By.REPLICATE
        && !follower.demand.isUnmet()
        && server.log.lastIndex() - follower.next() < MAX_HELD_BACK
        && isSpare(follower);
  }

  /** Whether the members ahead of this follower are a quorum. One that stalls soon falls behind. */
  private boolean isSpare(Progress follower) {
    var ahead = new TreeSet<>(List.of(server.self));
    for (Progress other : followers.values()) {
      if (counts(other) && BY_MATCH.compare(other, follower) > 0) {
        ahead.add(other.node());
      }
    }
    return server.committing().isMetBy(ahead);
  }

  /**
   * Returns whether all entries are committed, and each follower has them and has promptly answered
   * the heartbeat round that began after the given sending time.
   */
  boolean isIdle(long roundBegan) {
    long last = server.log.lastIndex();
    Duration prompt = server.settings.timing().heartbeat().dividedBy(2);
    for (Progress follower : followers.values()) {
      if (follower.match() < last
          || follower.roundTrip(roundBegan + 1).filter(it -> it.compareTo(prompt) < 0).isEmpty()) {
        return false;
      }
    }
    return server.commit() == last;
  }

  void heartbeatsDelayedBy(long nanos) {
    heartbeatDelay = nanos;
  }

  /** Notes which followers await the latest commit, and returns whether any does. */
  boolean committed(List<String> touched) {
    boolean isAwaited = false;
    for (Progress follower : followers.values()) {
      follower.demand.committed(server.commit(), touched, follower.supportedLevel());
      isAwaited |= follower.demand.isUnmet();
    }
    return isAwaited;
  }

  /** Sends the commit index to the followers that await it and have not got it with entries. */
  void announceCommit(long now, long sure) {
    for (Progress follower : followers.values()) {
      if (follower.demand.isUnmet()) {
        server.send(follower.node(), heartbeat(follower, now, sure));
      }
    }
  }

  /** Returns when the entries held back from spare followers must be sent. */
  long dueAt() {
    long due = Long.MAX_VALUE;
    for (Progress follower : followers.values()) {
      if (spareLag > 0
          && follower.by() == By.REPLICATE
          && follower.hasCapacity(limits)
          && follower.next() <= server.disk.submitted()) {
        due = Math.min(due, follower.entriesSentAt() + spareLag);
      }
    }
    return due;
  }

  private void sendEntries(Progress follower, long now, long sure) {
    while (follower.hasCapacity(limits) && follower.next() <= server.log.lastIndex()) {
      Log source = follower.source(server.log);
      if (source == null) { // the next entry was compacted; other followers do not wait for it
        if (server.machine.user.maxCatchUpBytes() == 0) {
          sendSnapshot(follower, now);
        } else {
          follower.startLoading();
          server.load(follower.node(), follower.next());
        }
        return;
      }
      var entries = source.from(follower.next(), limits.batchEntries(), limits.batchBytes());
      server.send(
          follower.node(), append(follower, source, follower.next() - 1, entries, now, sure));
      long bytes = entries.stream().mapToLong(Entry::bytes).sum();
      follower.sent(entries.getLast().index(), bytes, now);
    }
  }

  private void sendSnapshot(Progress follower, long now) {
    follower.sendSnapshot(server.snapshot().orElseThrow(), now);
    server.report("snapshot-sent", "to", follower.node().name());
    sendChunk(follower, now);
  }

  void loaded(Internal.Loaded read, long now, long sure) {
    Progress follower = followers.get(read.follower());
    if (follower == null) {
      return;
    }
    var page = new Log(read.from() - 1, read.previousTerm(), server.members());
    page.append(read.entries());
    follower.loaded(page);
    if (read.entries().isEmpty() && read.from() == follower.next()) {
      sendSnapshot(follower, now);
    } else {
      sendEntries(follower, now, sure);
    }
  }

  /** For a follower that has acknowledged nothing yet, the previous leader's index stays. */
  void updateNeeded() {
    var needed = new TreeMap<>(server.needed());
    needed.keySet().retainAll(List.of(LogAccess.BACKUP));
    for (NodeId node : server.members().all()) {
      long has =
          Optional.ofNullable(of(node))
              .flatMap(Progress::sending)
              .map(Snapshot::index)
              .orElse(stored(node));
      needed.put(
          node,
          has > 0 ? Math.min(has, server.commit()) + 1 : server.needed().getOrDefault(node, 1L));
    }
    server.needed(needed);
  }

  /** A follower's hint skips a whole term, which may reach back beyond the retained entries. */
  long hint(Progress follower, Letter.AppendAnswer rejection) {
    long needed = server.needed().getOrDefault(follower.node(), 0L);
    return needed <= rejection.previous() ? Math.max(needed, rejection.hint()) : rejection.hint();
  }

  private Append append(
      Progress follower, Log source, long previous, List<Entry> entries, long now, long sure) {
    follower.demand.announced(Math.min(server.commit(), previous + entries.size()));
    return new Append(
        previous,
        previous == 0 ? 0 : source.term(previous),
        entries,
        server.commit(),
        stamp(now),
        now < sure ? follower.answeredAt() : Append.NEVER);
  }

  private Append heartbeat(Progress follower, long now, long sure) {
    // A rejection would reset the pipeline of a follower that is served from the disk.
    boolean isFromDisk = follower.by() == By.REPLICATE && follower.next() <= server.log.base();
    long previous = isFromDisk ? 0 : Math.max(follower.next() - 1, server.log.base());
    return append(follower, server.log, previous, List.of(), now, sure);
  }

  void sendChunk(Progress follower, long now) {
    Snapshot snapshot = follower.sending().orElseThrow();
    byte[] image = snapshot.image().array();
    int from = (int) follower.offset();
    int length = Math.min(server.settings.snapshots().chunkBytes(), image.length - from);
    byte[] piece = Arrays.copyOfRange(image, from, from + length);
    server.send(
        follower.node(),
        new Chunk(
            snapshot.index(),
            snapshot.term(),
            snapshot.members(),
            image.length,
            from,
            new Bytes(piece),
            stamp(now)));
  }

  /** Sends again what has not been acknowledged within {@code resend-after}. */
  void resend(long now, long sure) {
    for (Progress follower : followers.values()) {
      if (follower.isOverdue(now, limits.resendAfter().toNanos())) {
        follower.resendAll(now);
        if (follower.by() == By.SNAPSHOT) {
          if (follower.offset() == 0) { // it has nothing of the older snapshot, so send the newest
            follower.sendSnapshot(server.snapshot().orElseThrow(), now);
          }
          sendChunk(follower, now);
        } else {
          replicate(follower, now, sure);
        }
      }
    }
  }

  /** Returns the last index that a quorum has on disk. */
  long agreed() {
    return reached(server.disk.lastIndex(), Progress::match, 0);
  }

  /**
   * Returns the latest sending time that a quorum has acknowledged, or {@link Long#MIN_VALUE}.
   *
   * @param own the time to count for this leader
   */
  long confirmed(long own) {
    return reached(own, Progress::acknowledged, Long.MIN_VALUE);
  }

  /**
   * Returns the value that a commit quorum has reached. A new journal has forgotten its term, so it
   * would also acknowledge a deposed leader. It may therefore only complete a quorum whose other
   * members intersect every election quorum. Otherwise a group that needs it for each commit could
   * never re-admit it.
   */
  private long reached(long own, ToLongFunction<Progress> value, long none) {
    var admitted = byNode(own, it -> counts(it) ? value.applyAsLong(it) : none, none);
    long safe = server.committing().reached(admitted);
    long stored = server.committing().reached(byNode(own, value, none));
    return stored == safe ? safe : Math.clamp(inEvery(server.electing(), admitted), safe, stored);
  }

  private ToLongFunction<NodeId> byNode(long own, ToLongFunction<Progress> value, long none) {
    return node -> {
      Progress follower = followers.get(node);
      return node.equals(server.self) ? own : follower == null ? none : value.applyAsLong(follower);
    };
  }

  /**
   * Returns the largest value that some member of every quorum has reached. The halves of a joint
   * quorum count separately, because a candidate with another configuration needs only one of them.
   */
  private static long inEvery(Quorum quorum, ToLongFunction<NodeId> value) {
    return quorum instanceof Joint(Quorum before, Quorum after)
        ? Math.min(inEvery(before, value), inEvery(after, value))
        : ~quorum.reached(node -> ~value.applyAsLong(node)); // ~ reverses the order
  }

  /** Whether this follower is a voter with the journal that the configuration records. */
  private boolean counts(Progress follower) {
    return server.members().isVoter(follower.node(), follower.identity());
  }

  /** Returns the latest sending time that every other voter has acknowledged, with any journal. */
  long confirmedByAll() {
    long earliest = Long.MAX_VALUE;
    for (Progress follower : followers.values()) {
      if (server.members().isVoter(follower.node())) {
        earliest = Math.min(earliest, follower.acknowledged());
      }
    }
    return earliest;
  }

  /** The voters whose journals differ from those in the configuration. */
  List<NodeId> replaced() {
    return followers.values().stream()
        .filter(follower -> server.members().isVoter(follower.node()))
        .filter(follower -> !counts(follower))
        .map(Progress::node)
        .toList();
  }

  /**
   * The highest feature level that all members support. A member that has not responded recently
   * counts as the initial level: it may be down for a rollback.
   */
  int commonLevel(long now) {
    int common = server.supportedLevel();
    for (Progress follower : followers.values()) {
      boolean responsive = follower.roundTrip(lately(now)).isPresent();
      common = Math.min(common, responsive ? follower.supportedLevel() : FeatureLevel.INITIAL);
    }
    return common;
  }

  /** Members that run a build which does not support the group's feature level. */
  List<NodeId> outdated() {
    return followers.values().stream()
        .filter(Progress::hasAnswered)
        .filter(follower -> follower.supportedLevel() < server.members().featureLevel())
        .map(Progress::node)
        .toList();
  }

  /**
   * This leader, and the members that responded to a message sent within {@code
   * min-election-timeout}. Voters without a vote are left out.
   */
  SortedSet<NodeId> answering(long now) {
    var answering = new TreeSet<NodeId>();
    for (Progress follower : followers.values()) {
      if (follower.roundTrip(lately(now)).isPresent()) {
        answering.add(follower.node());
      }
    }
    answering.removeAll(replaced());
    answering.add(server.self);
    return answering;
  }

  private long lately(long now) {
    return now - server.settings.timing().shortest().toNanos() - heartbeatDelay;
  }

  List<Follower> followerStatuses(long now) {
    var followerStatuses = new ArrayList<Follower>();
    for (Progress follower : followers.values()) {
      boolean isFromDisk =
          follower.by() != By.SNAPSHOT
              && follower.next() <= server.log.base()
              && server.machine.user.maxCatchUpBytes() > 0;
      followerStatuses.add(
          new Follower(
              follower.node(),
              follower.match(),
              server.log.lastIndex() - follower.match(),
              isFromDisk ? "disk" : follower.by().name().toLowerCase(Locale.ROOT),
              follower.roundTrip(lately(now))));
    }
    return followerStatuses;
  }

  /** Returns the health of the commit quorum. This leader counts with a round-trip time of zero. */
  QuorumHealth health(long now) {
    var roundTrips = new TreeMap<NodeId, Duration>();
    for (Follower follower : followerStatuses(now)) {
      follower.roundTrip().ifPresent(time -> roundTrips.put(follower.node(), time));
    }
    replaced().forEach(roundTrips::remove);
    roundTrips.put(server.self, Duration.ZERO);
    return QuorumHealth.of(server.committing(), roundTrips);
  }
}
