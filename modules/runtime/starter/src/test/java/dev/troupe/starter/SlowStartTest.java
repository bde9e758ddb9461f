package dev.troupe.starter;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.core.runner.Pause;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;

/** A framework, such as Spring, has started the node but not yet the application. */
@Tag("slow")
@Tag("sweep")
class SlowStartTest {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      """;

  private static final class Payment extends EventSourcedBehavior<String, String, String> {
    Payment(String id) {
      super(PersistenceId.of("payment", id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, paid) -> Effect().persist(paid).thenStop();
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, paid) -> paid;
    }

    @Override
    public Set<String> tagsFor(String paid) {
      return Set.of("paid");
    }
  }

  private static final class Application {
    final Map<String, Sagas<String>> sagas = new TreeMap<>();
    final List<String> charging = new ArrayList<>();
    final List<String> mailing = new ArrayList<>();

    Behavior<Void> guardian(String node) {
      return Behaviors.setup(
          context -> {
            Pause.of(context.getSystem()).begin(Pause.Reason.STARTUP);
            var flow = new SagaFlow<>("order", 1, String.class);
            flow.step(Step.of("cards", "charge")).asPivot();
            var transactions = Transactions.get(context.getSystem());
            if (!node.equals("n3")) {
              transactions.service(
                  "cards", String.class, (call, order) -> completedStage(charging.add(node)));
            }
            sagas.put(node, transactions.sagas(flow));
            transactions
                .outbox("receipts", String.class)
                .tag("paid")
                .workers(3)
                .forEach((message, event) -> completedStage(mailing.add(node)));
            return Behaviors.empty();
          });
    }

    void finishStart(Simulation sim, String node) {
      sim.node(node).call("started", it -> Pause.of(it).end(Pause.Reason.STARTUP));
      sim.runFor(ofSeconds(5));
    }

    void runOrders(Simulation sim, String prefix) {
      for (int i = 0; i < 20; i++) {
        String key = prefix + i;
        var saga = Calls.await(sim, "n3", it -> sagas.get("n3").run(key, "", ofSeconds(5)));
        assertThat(saga.status()).isEqualTo(SagaStatus.COMPLETED);
        sim.node("n3")
            .call("pay", it -> it.systemActorOf(new Payment(key), key, Props.empty()).tell(key));
      }
      sim.runFor(ofSeconds(5));
    }
  }

  /** The slow node is the oldest, on which single actors would run. */
  @SimulationTest(seeds = 2)
  void startingNodeIsNotReadyAndHoldsUpNoWork(long seed) {
    var app = new Application();
    var world = Simulation.seeded(seed).config(SETTINGS);
    try (var sim = world.nodes(3, it -> app.guardian(it.id().name())).start()) {
      sim.runFor(ofSeconds(12));
      // As a bean's constructor may do, before any node has finished its start.
      Calls.await(sim, "n3", it -> app.sagas.get("n3").start("early", ""));
      app.finishStart(sim, "n2");
      app.finishStart(sim, "n3");

      app.runOrders(sim, "while-starting-");
      assertThat(app.charging).hasSize(21).doesNotContain("n1");
      assertThat(app.mailing).hasSize(20).doesNotContain("n1");
      assertThat(Calls.await(sim, "n1", it -> JournalAdmin.get(it).readiness()).healthy())
          .isFalse();
      assertThat(Calls.await(sim, "n2", it -> JournalAdmin.get(it).status()).problems())
          .singleElement()
          .asString()
          .contains("on n1, the application is still starting");

      app.finishStart(sim, "n1");
      Calls.awaitCleanStatus(sim);
      sim.runFor(ofSeconds(15)); // The outbox moves to the oldest node.
      app.runOrders(sim, "started-");
      assertThat(app.charging).hasSize(41).contains("n1");
      assertThat(app.mailing).hasSize(40).contains("n1");
    }
  }
}
