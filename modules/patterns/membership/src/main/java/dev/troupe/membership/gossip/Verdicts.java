package dev.troupe.membership.gossip;

import dev.troupe.core.node.NodeId;
import dev.troupe.membership.gossip.Gossip.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The verdicts (DOWN entries) that this member has not confirmed yet. A verdict may be stale, or
 * come from the other side of a partition. So this member pings the suspect itself. If the suspect
 * responds, it gets the verdict to refute. If it stays silent until its time to refute is over, the
 * verdict is ready to be confirmed.
 */
final class Verdicts {

  /** The number of every ping from here. Any message of the suspect will do as an ack. */
  static final long PING_NUMBER = 0;

  /** A single ping or ack may be lost. */
  private static final int MIN_PINGS = 3;

  private static final class Pending {
    Entry verdict;

    /** Whether another member has confirmed it, rather than this one derived it. */
    boolean isReceived;

    long refutationDueAt;
    long pingAt;
    int unansweredPings;

    /** When the minimum number of pings have timed out. */
    long ackDueAt;

    Pending(Entry verdict, long refutationDueAt, long now) {
      this.verdict = verdict;
      this.refutationDueAt = refutationDueAt;
      restartPings(now);
    }

    void restartPings(long at) {
      pingAt = at;
      unansweredPings = 0;
      ackDueAt = GossipState.NEVER;
    }

    long readyAt() {
      return Math.max(ackDueAt, refutationDueAt);
    }
  }

  private final NodeId self;
  private final Members members;
  private final GossipSettings settings;
  private final EffectBuffer output;
  private final SortedMap<NodeId, Pending> bySuspect = new TreeMap<>();
  private long dueAt = GossipState.NEVER;

  Verdicts(Members members, GossipSettings settings, EffectBuffer output) {
    this.self = members.self();
    this.members = members;
    this.settings = settings;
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
      dueAt = Math.min(dueAt, now);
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
    pending.restartPings(
        pending.unansweredPings > 0 ? now + ackValidity(settings) : pending.pingAt);
  }

  /** Returns how long after an ack the same member neither pings again, nor needs another ack. */
  static long ackValidity(GossipSettings settings) {
    return settings.suspicionTime().toNanos() / 2;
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
  List<NodeId> onDue(long now, RandomGenerator random) {
    boolean wasPaused = now - dueAt > settings.probeTimeout().toNanos();
    List<NodeId> ready = new ArrayList<>();
    dueAt = GossipState.NEVER;
    for (Pending pending : bySuspect.values()) {
      if (wasPaused && pending.readyAt() <= now) {
        pending.restartPings(now); // An ack may be in the mailbox.
      }
      if (pending.readyAt() <= now) {
        ready.add(pending.verdict.origin());
        continue;
      }
      if (pending.pingAt <= now) {
        ping(pending, now, random);
      }
      dueAt = Math.min(dueAt, Math.min(pending.pingAt, pending.readyAt()));
    }
    return ready;
  }

  /** In a mass failure, these pings wait for the budget, so that healthy members get their acks. */
  private void ping(Pending pending, long now, RandomGenerator random) {
    var ping = new Probe(self, self, PING_NUMBER);
    long timeoutAt = now + settings.probeTimeout().toNanos();
    pending.pingAt = timeoutAt;
    if (Sizes.of(ping) > output.limit(now)) {
      return;
    }
    output.send(pending.verdict.origin(), ping, now);
    if (++pending.unansweredPings >= MIN_PINGS) {
      pending.ackDueAt = Math.min(pending.ackDueAt, timeoutAt);
    }
    pending.pingAt = Math.max(timeoutAt, now + pause(ping, random));
  }

  /**
   * Returns the time between two pings. All members ping a suspect at about the same time, so they
   * leave it half of its budget for other messages than acks, as far as the probe interval allows.
   */
  private long pause(Probe ping, RandomGenerator random) {
    double seconds = 2.0 * members.view().size() * Sizes.of(ping) / settings.budget();
    double nanos = Math.min(seconds * 1e9, (double) settings.probeInterval().toNanos());
    return (long) (nanos * random.nextDouble(0.75, 1.25));
  }
}
