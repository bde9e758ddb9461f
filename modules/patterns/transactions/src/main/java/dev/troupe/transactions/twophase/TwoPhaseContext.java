package dev.troupe.transactions.twophase;

import dev.troupe.consensus.state.Outcome;
import dev.troupe.consensus.state.StateClient;
import dev.troupe.core.node.NodeContext;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What a node's participant and coordinators share.
 *
 * @param group the client of the group that records the decisions
 */
record TwoPhaseContext(
    NodeContext node, TwoPhaseSettings settings, ActorRef<StateClient.Message> group) {
  void ask(Decision.Request request, ActorRef<Outcome<Decision.Reply>> replyTo) {
    group.tell(new StateClient.Asked<>(request, settings.timeout(), replyTo));
  }

  void trace(String event, String transaction) {
    node.trace().emit(event, "transaction", transaction);
  }
}
