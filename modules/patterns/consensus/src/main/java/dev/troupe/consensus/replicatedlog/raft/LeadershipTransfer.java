package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Letter.TimeoutNow;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Transferred;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Unknown;
import dev.troupe.core.node.NodeId;
import java.util.Optional;
import java.util.SortedSet;

/** Transfers leadership to another voter (thesis §3.10). */
final class LeadershipTransfer {

  private final Server server;
  private final Replication replication;
  private Optional<TransferLeadership> asked = Optional.empty();
  private long deadline = Long.MAX_VALUE;
  private boolean told;

  LeadershipTransfer(Server server, Replication replication) {
    this.server = server;
    this.replication = replication;
  }

  /**
   * Whether {@code TimeoutNow} was sent in this term. It may arrive at any later time, and its
   * recipient then wins votes although this leader is alive. So this leader has no lease for the
   * rest of the term.
   */
  boolean sentTimeoutNow() {
    return told;
  }

  Optional<NodeId> target() {
    return asked.map(TransferLeadership::to);
  }

  long deadline() {
    return deadline;
  }

  void begin(TransferLeadership request, long now) {
    if (request.to().equals(server.self)) {
      server.answer(request.replyTo(), new Transferred(request.id(), server.self));
    } else if (!server.members().voters().contains(request.to())) {
      String why = request.to() + " is not a voter: choose one of " + server.members().voters();
      server.answer(request.replyTo(), new Refused(request.id(), why, true));
    } else if (asked.isPresent()) {
      server.refuse(request, "another transfer is in progress, to " + asked.get().to());
    } else {
      SortedSet<NodeId> answering = replication.answering(now);
      if (!answering.contains(request.to())) {
        server.refuse(request, request.to() + " does not answer now");
      } else if (!server.electing().isMetBy(answering)) {
        server.refuse(request, "too few for an election answer now, only " + answering);
      } else {
        asked = Optional.of(request);
        deadline = now + longest();
        sendIfCaughtUp(now);
      }
    }
  }

  private long longest() {
    return server.settings.timing().longest().toNanos();
  }

  /** The target is sure to win only if it has the whole log. */
  void sendIfCaughtUp(long now) {
    asked.ifPresent(
        request -> {
          Progress target = replication.of(request.to());
          if (target != null && target.match() == server.log.lastIndex()) {
            told = true;
            server.tell(new ReplicatedLog.Leading(server.term(), now)); // revokes the lease
            server.send(request.to(), new TimeoutNow());
          }
        });
  }

  /**
   * Fails the transfer if its deadline has passed.
   *
   * @return whether this leader should start a new term, which voids a delayed {@code TimeoutNow}
   *     and lets it hold a lease again
   */
  boolean giveUp(long now) {
    if (now < deadline) {
      return false;
    }
    asked.ifPresent(this::late);
    asked = Optional.empty();
    deadline = told ? now + longest() : Long.MAX_VALUE;
    return told && server.electing().isMetBy(replication.answering(now));
  }

  private void late(TransferLeadership request) {
    if (told) {
      String why = request.to() + " did not take over in time, and may yet";
      server.answer(request.replyTo(), new Unknown(request.id(), why));
    } else {
      server.refuse(request, request.to() + " did not catch up in time");
    }
  }

  void leave() {
    server.carried.keepTransfer(asked);
  }
}
