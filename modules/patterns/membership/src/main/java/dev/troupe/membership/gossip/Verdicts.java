package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The verdicts (DOWN entries) that this member has not confirmed yet. It has either derived them
 * from accusations, or received them from a member that has confirmed them. Both kinds may be
 * stale, or stem from the other side of a partition.
 *
 * <p>So this member pings the suspect three times, spread over the suspect's time to refute. If the
 * suspect responds, it gets the verdict to refute. Otherwise the verdict is ready to be confirmed.
 */
final class Verdicts {

  /** The number in these pings, by which the suspect recognizes them. */
  static final long PING_NUMBER = 0;

  /** A single ping or ack may be lost. */
  private static final int PINGS = 3;

  private static final class Pending {
    Entry verdict;
    boolean isReceived;
    long refutationDueAt;
    int unansweredPings;

    /** The time of the next ping, and after the last ping, the time to confirm. */
    long dueAt;

    Pending(Entry verdict, long refutationDueAt, long now) {
      this.verdict = verdict;
      this.refutationDueAt = refutationDueAt;
      this.dueAt = now;
    }
  }

  private final NodeId self;
  private final GossipSettings settings;
  private final long probeTimeout;
  private final EffectBuffer output;
  private final SortedMap<NodeId, Pending> bySuspect = new TreeMap<>();
  private long dueAt = GossipState.NEVER;

  Verdicts(NodeId self, GossipSettings settings, EffectBuffer output) {
    this.self = self;
    this.settings = settings;
    this.probeTimeout = settings.probeTimeout().toNanos();
    this.output = output;
  }

  /** Adds a verdict that this member has derived from accusations, unless one is pending. */
  void addOwn(Entry verdict, long refutationDueAt, long now) {
    if (find(verdict.origin()).filter(it -> it.incarnation() >= verdict.incarnation()).isEmpty()) {
      bySuspect.put(verdict.origin(), new Pending(verdict, refutationDueAt, now));
      dueAt = Math.min(dueAt, now);
    }
  }

  /** Adds another member's verdict. It keeps the deadline of our own against that incarnation. */
  void addReceived(Entry verdict, long refutationDueAt, long now) {
    addOwn(verdict, refutationDueAt, now);
    Pending pending = bySuspect.get(verdict.origin());
    if (pending.verdict.incarnation() == verdict.incarnation()) {
      pending.verdict = verdict;
      pending.isReceived = true;
    }
  }

  /** Ends the suspect's time to refute. Its pings must still time out. */
  void endRefutation(NodeId suspect, long now) {
    Pending pending = bySuspect.get(suspect);
    if (pending != null) {
      pending.refutationDueAt = now;
      pending.dueAt = Math.min(pending.dueAt, now + probeTimeout);
      dueAt = Math.min(dueAt, pending.dueAt);
    }
  }

  /** Forwards the verdict to a suspect that has responded, and restarts its time to refute. */
  void onAlive(NodeId suspect, long now) {
    Pending pending = bySuspect.get(suspect);
    if (pending == null) {
      return;
    }
    var forward = new ExchangeBuilder(self, false, output.limit(now));
    if (pending.unansweredPings > 0 && forward.add(pending.verdict) && forward.want(suspect)) {
      output.send(suspect, forward.exchange(), now);
    }
    pending.refutationDueAt = now + settings.suspicionTime().toNanos();
    pending.unansweredPings = 0;
  }

  Optional<Entry> find(NodeId suspect) {
    return Optional.ofNullable(bySuspect.get(suspect)).map(it -> it.verdict);
  }

  /** Returns the pending verdict against this suspect, if it is another member's. */
  Optional<Entry> received(NodeId suspect) {
    return Optional.ofNullable(bySuspect.get(suspect))
        .filter(it -> it.isReceived)
        .map(it -> it.verdict);
  }

  List<NodeId> suspects() {
    return List.copyOf(bySuspect.keySet());
  }

  void remove(NodeId suspect) {
    bySuspect.remove(suspect);
  }

  /** Returns a time that is no later than the next ping or deadline. */
  long dueAt() {
    return dueAt;
  }

  /** Sends the pings that are due, and returns the suspects whose verdicts are ready. */
  List<NodeId> onDue(long now) {
    List<NodeId> ready = new ArrayList<>();
    dueAt = GossipState.NEVER;
    for (Pending pending : bySuspect.values()) {
      if (pending.dueAt <= now) {
        boolean wasPaused = now - pending.dueAt > probeTimeout; // An ack may be in the mailbox.
        if (pending.unansweredPings >= PINGS && !wasPaused) {
          ready.add(pending.verdict.origin());
          continue;
        }
        ping(pending, now);
      }
      dueAt = Math.min(dueAt, pending.dueAt);
    }
    return ready;
  }

  /** In a mass failure, these pings wait for the budget, so that other probes can go on. */
  private void ping(Pending pending, long now) {
    var ping = new Probe(self, self, PING_NUMBER);
    pending.dueAt = now + probeTimeout;
    if (Sizes.of(ping) <= output.limit(now)) {
      output.send(pending.verdict.origin(), ping, now);
      int remaining = PINGS - ++pending.unansweredPings;
      long lastPingAt = pending.refutationDueAt - probeTimeout;
      long next = remaining > 0 ? now + (lastPingAt - now) / remaining : pending.refutationDueAt;
      pending.dueAt = Math.max(pending.dueAt, next);
    }
  }
}
