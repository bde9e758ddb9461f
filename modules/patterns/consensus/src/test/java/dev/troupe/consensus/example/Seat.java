package dev.troupe.consensus.example;

import dev.troupe.consensus.paxos.Paxos;
import dev.troupe.consensus.paxos.Paxos.Chosen;
import dev.troupe.consensus.paxos.PaxosKeeper;
import dev.troupe.consensus.paxos.PaxosSettings;
import dev.troupe.core.node.NodeContext;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Many passengers want the last seat. */
final class Seat {

  private Seat() {}

  /** Proposes a passenger for the seat. Every proposer learns the same winner. */
  static Behavior<Paxos.Answer> ask(NodeContext node, String passenger, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var settings = PaxosSettings.from(context.getSystem().settings().config());
          var paxos = context.spawn(PaxosKeeper.create(node, settings), "paxos");
          var propose = new Paxos.Propose("seat 12A", passenger, context.getSelf());
          paxos.tell(propose);
          return Behaviors.receiveMessage(
              answer -> {
                if (answer instanceof Chosen(String seat, String winner)) {
                  say.accept(seat + " goes to " + winner);
                } else {
                  paxos.tell(propose); // No majority responded. Retrying is safe.
                }
                return Behaviors.same();
              });
        });
  }
}
