package dev.troupe.transactions.twophase;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.state.StateClient;
import dev.troupe.consensus.state.StateClient.Asked;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.example.Bank;
import dev.troupe.transactions.twophase.Decision.AcknowledgeAttempts;
import dev.troupe.transactions.twophase.TwoPhase.Aborted;
import dev.troupe.transactions.twophase.TwoPhase.Committed;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Order;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** A name whose decision has expired, while a participant still repeats its acknowledgement. */
class ReusedNameTest {

  private TwoPhase transactions;
  private boolean losesReplies = true;

  /** Below feature level 1, the repeated acknowledgement would release the second decision. */
  @Test
  void nameCommitsAgainOnlyAfterItsAcknowledgementIsConfirmed() {
    var world =
        Simulation.seeded(1)
            .config(
                """
                troupe.replicated-log.voters = [n1]
                troupe.two-phase { patience = 1s, in-doubt-after = 2s, lifespan = 5s }
                """)
            .nodes(1, this::node);
    try (var sim = world.start().runFor(Duration.ofSeconds(2))) {
      assertThat(runAndLetExpire(sim)).isInstanceOf(Committed.class);
      assertThat(runAndLetExpire(sim)).isInstanceOf(Aborted.class);

      losesReplies = false;
      sim.runFor(Duration.ofSeconds(5));
      assertThat(runAndLetExpire(sim)).isInstanceOf(Committed.class);
    }
  }

  private Behavior<Void> node(NodeContext node) {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          var group = lossy(TwoPhase.decisions(node, config, true));
          transactions = TwoPhase.start(context, node, config, Bank::add, group);
          return Behaviors.empty();
        });
  }

  private Behavior<StateClient.Message> lossy(Behavior<StateClient.Message> client) {
    return Behaviors.setup(
        context -> {
          var group = context.spawn(client, "group");
          return Behaviors.receiveMessage(
              message -> {
                group.tell(
                    losesReplies
                            && message instanceof Asked<?> asked
                            && asked.ask() instanceof AcknowledgeAttempts acknowledgement
                        ? new Asked<>(
                            acknowledgement, Duration.ofSeconds(1), context.getSystem().ignoreRef())
                        : message);
                return Behaviors.same();
              });
        });
  }

  private End runAndLetExpire(Simulation sim) {
    var orders = List.of(new Order(new NodeId("n1"), List.of("ada"), "1"));
    var ends = new ArrayList<End>();
    sim.node("n1").call("run", system -> transactions.run("t", orders).thenAccept(ends::add));
    sim.runFor(Duration.ofSeconds(15));
    return ends.getFirst();
  }
}
