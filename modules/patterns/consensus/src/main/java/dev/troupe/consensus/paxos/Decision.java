package dev.troupe.consensus.paxos;

import dev.troupe.consensus.paxos.Paxos.Event;
import dev.troupe.consensus.paxos.Paxos.VoterMessage;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The result of handling a command. Its events are persisted first. Only then does {@code next}
 * become the state, and the effects run in order.
 */
record Decision(PaxosState next, List<Event> events, List<Effect> effects) {

  sealed interface Effect {}

  record Send(NodeId to, VoterMessage message) implements Effect {}

  /** Replies to the clients that wait for this decree. */
  record Tell(String chosen) implements Effect {}

  record Report(String what, Object... details) implements Effect {}

  static Decision of(PaxosState next, Effect... effects) {
    return new Decision(next, List.of(), List.of(effects));
  }

  /** An event that the state has applied, and the effects to run once it is durable. */
  static Decision of(PaxosState next, Event event, Effect... effects) {
    return new Decision(next, List.of(event), List.of(effects));
  }

  Decision and(List<? extends Effect> more) {
    return new Decision(next, events, joined(effects, more));
  }

  /** Combines this decision with the next one, which is made from its resulting state. */
  Decision then(Function<PaxosState, Decision> step) {
    Decision further = step.apply(next);
    return new Decision(
        further.next(), joined(events, further.events()), joined(effects, further.effects()));
  }

  /** Returns this decision with its state mapped. */
  Decision map(UnaryOperator<PaxosState> change) {
    return new Decision(change.apply(next), events, effects);
  }

  private static <T> List<T> joined(List<? extends T> first, List<? extends T> second) {
    var all = new ArrayList<T>(first);
    all.addAll(second);
    return List.copyOf(all);
  }
}
