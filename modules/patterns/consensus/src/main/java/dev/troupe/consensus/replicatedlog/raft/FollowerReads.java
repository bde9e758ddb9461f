package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Letter.Append;
import dev.troupe.consensus.replicatedlog.Letter.AskReadIndex;
import dev.troupe.consensus.replicatedlog.Letter.ReadIndex;
import dev.troupe.consensus.replicatedlog.ReadPolicy.Level;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.core.node.NodeId;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Serves reads on a follower, each at the consistency level that it requests. */
final class FollowerReads {

  private static final long NOT_YET = Long.MAX_VALUE;

  private record Waiting(Read read, long index, long deadline) {}

  private final Server server;

  /** By request number, in order of arrival. */
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  /** Starts at random, because responses to an earlier incarnation may still be in flight. */
  private long number;

  /** A random offset for this incarnation's timestamps, to tell them from an earlier one's. */
  private final long stampOffset;

  /** Everything committed before this time, on this member's clock, has been applied here. */
  private long freshAsOf = Append.NEVER;

  // A commit index of the leader, and when it arrived. The next is taken once it has been applied.
  private long target;
  private long targetAt;

  private boolean isCatchingUp;

  FollowerReads(Server server) {
    this.server = server;
    this.number = server.random.nextLong();
    this.stampOffset = server.random.nextLong() >>> 2;
  }

  void read(Read read, Optional<NodeId> leader, long now) {
    switch (read.policy().level()) {
      case LOCAL -> server.answer(read);
      case BOUNDED -> readBounded(read, now);
      case LEASE, LINEARIZABLE -> forward(read, leader, now);
    }
  }

  private void readBounded(Read read, long now) {
    Duration bound = read.policy().bound();
    Optional<Duration> age = age(now);
    if (age.isPresent() && age.get().compareTo(bound) <= 0) {
      server.answer(read);
    } else {
      String staleness = age.map(old -> old.toMillis() + " ms old").orElse("of any age");
      server.refuse(
          read,
          "this member's state may be %s, but the bound is %d ms: try another member, or raise the bound"
              .formatted(staleness, bound.toMillis()));
    }
  }

  /** Assumes the worst drift: this member's clock may be slower than the writers' clocks. */
  private Optional<Duration> age(long now) {
    if (freshAsOf == Append.NEVER) {
      return Optional.empty();
    }
    double slowest = 1 - server.settings.timing().drift();
    return Optional.of(Duration.ofNanos((long) Math.ceil((now - freshAsOf) / slowest)));
  }

  /** Requests a read index from the leader (thesis §6.4). */
  private void forward(Read read, Optional<NodeId> leader, long now) {
    if (leader.isEmpty() || isCatchingUp) {
      server.answer(read.replyTo(), new NotLeader(read.id(), leader));
      return;
    }
    if (waiting.size() >= server.settings.waiting().entries()) {
      server.answer(read.replyTo(), new Overloaded(read.id(), waiting.size(), 0));
      return;
    }
    number++;
    long deadline = now + server.settings.waiting().patience().toNanos();
    waiting.put(number, new Waiting(read, NOT_YET, deadline));
    boolean lease = read.policy().level() == Level.LEASE;
    server.send(leader.get(), new AskReadIndex(number, lease));
  }

  /** Redirects reads to the leader while this member lags by more than a batch or a heartbeat. */
  void leaderCommitted(long index, NodeId leader, long now) {
    boolean hasReachedTarget = server.commit() >= target;
    boolean isLate = now - targetAt > server.settings.timing().heartbeat().toNanos();
    isCatchingUp =
        index - server.commit() > server.settings.pipeline().batchEntries()
            || !hasReachedTarget && isLate;
    if (hasReachedTarget) {
      target = index;
      targetAt = now;
    }
    if (isCatchingUp) {
      redirect(Optional.of(leader));
    }
  }

  void indexIs(ReadIndex answer) {
    Waiting asked = waiting.remove(answer.id());
    if (asked == null) {
      return;
    }
    if (answer.index() == ReadIndex.NONE) {
      server.answer(asked.read().replyTo(), new NotLeader(asked.read().id(), Optional.empty()));
    } else if (answer.index() <= server.machine.applied()) {
      server.answer(asked.read());
    } else {
      waiting.put(answer.id(), new Waiting(asked.read(), answer.index(), asked.deadline()));
    }
  }

  /** Serves the reads whose read index has now been applied. */
  void applied() {
    for (Iterator<Waiting> all = waiting.values().iterator(); all.hasNext(); ) {
      Waiting next = all.next();
      if (next.index() <= server.machine.applied()) {
        all.remove();
        server.answer(next.read());
      }
    }
  }

  long deadline() {
    return waiting.values().stream().mapToLong(Waiting::deadline).min().orElse(Long.MAX_VALUE);
  }

  void giveUp(long now) {
    for (Iterator<Waiting> all = waiting.values().iterator(); all.hasNext(); ) {
      Waiting next = all.next();
      if (next.deadline() <= now) {
        all.remove();
        server.refuse(next.read(), "the leader did not respond in time: retry");
      }
    }
  }

  void leave() {
    redirect(Optional.empty());
  }

  private void redirect(Optional<NodeId> leader) {
    for (Waiting left : waiting.values()) {
      server.answer(left.read().replyTo(), new NotLeader(left.read().id(), leader));
    }
    waiting.clear();
  }

  /** Returns the timestamp for a response, which the leader echoes. */
  long stamp(long now) {
    return stampOffset + now;
  }

  /** Takes a timestamp that the leader echoed while it held its lease and knew its commit index. */
  void freshAsOf(long stamp, long now) {
    long at = stamp - stampOffset;
    if (at >= 0 && at <= now) { // otherwise it is from another incarnation
      freshAsOf = Math.max(freshAsOf, at);
    }
  }
}
