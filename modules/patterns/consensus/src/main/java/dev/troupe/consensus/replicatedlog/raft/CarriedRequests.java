package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Effect.Answer;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Refused;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Request;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.TransferLeadership;
import dev.troupe.consensus.replicatedlog.ReplicatedLog.Transferred;
import dev.troupe.core.node.NodeId;
import java.util.Optional;

/** The requests that a member receives in one role and can answer only in a later one. */
final class CarriedRequests {

  private Optional<TransferLeadership> transfer = Optional.empty();
  private Optional<Request> forcedChange = Optional.empty();

  /** Keeps the transfer request of a leader that steps down, until the next leader is known. */
  void keepTransfer(Optional<TransferLeadership> request) {
    transfer = request;
  }

  /** Returns the reply to the kept transfer request, if there is one. */
  Optional<Answer> leaderIs(NodeId leader) {
    Optional<Answer> answer =
        transfer.map(
            request ->
                new Answer(
                    request.replyTo(),
                    leader.equals(request.to())
                        ? new Transferred(request.id(), leader)
                        : new Refused(request.id(), leader + " leads now")));
    transfer = Optional.empty();
    return answer;
  }

  /** Keeps a request to force a new cluster, until this member leads and can commit it. */
  void keepForcedChange(Request request) {
    forcedChange = Optional.of(request);
  }

  Optional<Request> takeForcedChange() {
    Optional<Request> taken = forcedChange;
    forcedChange = Optional.empty();
    return taken;
  }
}
