package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Letter.ReadIndex;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.NotLeader;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Overloaded;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Read;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Reply;
import dev.troupe.core.node.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Holds reads until a quorum has confirmed, after they arrived, that this member is still the
 * leader. Only then can no other leader have committed entries that they would miss (thesis §6.4).
 */
final class LeaderReads {

  /** The origin of a read. */
  sealed interface Reader {}

  record Client(Read read) implements Reader {}

  /** A follower that requests a read index for one of its clients. */
  record Member(NodeId node, long id) implements Reader {}

  private record Waiting(Reader reader, long cameAt, long index, long deadline) {}

  private static final long NOT_YET = -1;

  private final Server server;

  /** In order of arrival. */
  private final Deque<Waiting> waiting = new ArrayDeque<>();

  LeaderReads(Server server) {
    this.server = server;
  }

  /**
   * @param cameAt the sending time of the last message before the read arrived
   * @param index the commit index, if this leader has committed in its term
   */
  void add(Reader reader, long cameAt, Optional<Long> index, long now) {
    if (waiting.size() >= server.settings.waiting().entries()) {
      reject(reader, id -> new Overloaded(id, waiting.size(), 0));
      return;
    }
    long deadline = now + server.settings.waiting().patience().toNanos();
    waiting.addLast(new Waiting(reader, cameAt, index.orElse(NOT_YET), deadline));
  }

  /**
   * Whether the oldest read arrived after the given heartbeat round began. While a round is in
   * flight for earlier reads, later ones wait and share the next.
   */
  boolean needRoundAfter(long roundBegan) {
    return !waiting.isEmpty() && waiting.getFirst().cameAt() > roundBegan;
  }

  /** Gives the reads that arrived before this term's first commit their read index. */
  void commitIsKnown(long cameAt) {
    var again = new ArrayDeque<Waiting>();
    for (Waiting next : waiting) {
      again.addLast(
          next.index() == NOT_YET
              ? new Waiting(next.reader(), cameAt, server.commit(), next.deadline())
              : next);
    }
    waiting.clear();
    waiting.addAll(again);
  }

  /**
   * Serves the reads that arrived before a message, sent at this time, that a quorum acknowledged.
   */
  void confirmed(long sentAt) {
    while (!waiting.isEmpty()
        && waiting.getFirst().index() != NOT_YET
        && waiting.getFirst().cameAt() < sentAt) {
      Waiting next = waiting.removeFirst();
      answer(next.reader(), next.index());
    }
  }

  /** Serves a client's read, or sends a follower its read index. */
  void answer(Reader reader, long index) {
    switch (reader) {
      case Client(Read read) -> server.answer(read);
      case Member(NodeId node, long id) -> server.send(node, new ReadIndex(id, index));
    }
  }

  long deadline() {
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().deadline();
  }

  void giveUp(long now) {
    while (deadline() <= now) {
      Reader late = waiting.removeFirst().reader();
      reject(late, id -> new Refused(id, "no quorum confirmed the leader in time: retry"));
    }
  }

  private void reject(Reader reader, LongFunction<Reply> reply) {
    switch (reader) {
      case Client(Read read) -> server.answer(read.replyTo(), reply.apply(read.id()));
      case Member(NodeId node, long id) -> server.send(node, new ReadIndex(id, ReadIndex.NONE));
    }
  }

  void leave() {
    for (Waiting left : waiting) {
      reject(left.reader(), id -> new NotLeader(id, Optional.empty()));
    }
    waiting.clear();
  }
}
