package dev.troupe.starter;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.Wire;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last voter of a full stop has no quorum, so nothing that it writes can commit. */
@Tag("slow")
class FullStopTest {

  record Sold(String item) implements Wire {}

  private static final class Sales extends EventSourcedBehavior<Sold, Sold, String> {
    Sales(String node) {
      super(PersistenceId.of("sales", node));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Sold, Sold, String> commandHandler() {
      return (state, sold) -> Effect().persist(sold);
    }

    @Override
    public EventHandler<String, Sold> eventHandler() {
      return (state, sold) -> sold.item();
    }

    @Override
    public Set<String> tagsFor(Sold sold) {
      return Set.of("sales");
    }
  }

  /** Runs one saga, job and outbox message, and is idle from then on. */
  private static Behavior<Void> shop(String node) {
    return Behaviors.setup(
        context -> {
          var transactions = Transactions.get(context.getSystem());
          var flow = new SagaFlow<>("order", 1, String.class);
          flow.step("charge", it -> {}).asPivot();
          var orders = transactions.sagas(flow);
          transactions.outbox("receipts", Sold.class).tag("sales").handle((message, sold) -> {});
          var mails = CoordinationService.get(context.getSystem()).jobQueue("mails", String.class);
          mails.handle(job -> {});
          Runnable work =
              () -> {
                orders.start(node, "anvil");
                mails.enqueue(node);
              };
          return Behaviors.<Object>withTimers(
                  timers -> {
                    timers.startSingleTimer("work", ofSeconds(20));
                    return Behaviors.receive(
                        (inner, tick) -> {
                          ActorRef<Sold> sales = inner.spawn(new Sales(node), "sales");
                          inner.watch(sales);
                          sales.tell(new Sold("anvil"));
                          work.run();
                          return Behaviors.same();
                        });
                  })
              .<Void>narrow();
        });
  }

  /** By then the outbox has moved to that node, where it cannot recover. */
  @Test
  void idleLastNodeDoesNotWaitOutTheDrain() {
    String include = "include required(classpath(\"troupe.conf\"))\n";
    try (var sim =
        Simulation.seeded(1)
            .config(include + OperatedApplication.settings("n1", "n2", "n3"))
            .allowFailure(JournalFailureException.class)
            .nodes(3, node -> shop(node.id().name()))
            .start()) {
      sim.runFor(ofSeconds(30));
      for (String name : List.of("n1", "n2")) {
        sim.node(name).stop();
        sim.eventually(ofMinutes(1), "the exit of " + name, () -> !sim.node(name).isUp());
      }

      sim.runFor(ofSeconds(40)).node("n3").stop();

      sim.eventually(ofSeconds(10), "the exit of n3", () -> !sim.node("n3").isUp());
    }
  }
}
