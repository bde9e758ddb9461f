package dev.troupe.testkit;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DroppedStageRegistrationTest {
  @Test
  void kitRejectsEveryKindOfFunctionThatDropsAStage() {
    try (var troupe = TroupeTestKit.create()) {
      var transactions = Transactions.get(troupe.system());
      var jobs = CoordinationService.get(troupe.system()).jobQueue("mail", String.class);
      var outbox = transactions.outbox("events", String.class);
      SagaService<String> cards = SagaService.blocking((call, data) -> post(data));

      assertFlowsAreRejected(troupe.system());
      assertRejected("'mail'", () -> jobs.handle(this::post));
      assertRejected("'events'", () -> outbox.handle((message, it) -> post(it)));
      assertRejected("'cards'", () -> transactions.service("cards", String.class, cards));
    }
  }

  @Test
  void simulationRejectsThemToo() {
    try (var sim = Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start()) {
      var system = new CompletableFuture<ActorSystem<?>>();
      var checked = system.thenAccept(this::assertFlowsAreRejected);
      sim.node("n1").call("test", system::complete);
      sim.eventually(Duration.ofSeconds(1), "the registrations", checked::isDone);
      checked.join();
    }
  }

  private void assertFlowsAreRejected(ActorSystem<?> system) {
    var step = new SagaFlow<>("order", 1, String.class);
    step.step("pay", it -> post(it.data())).withConcurrency(2).asPivot();
    var compensation = new SagaFlow<>("order", 1, String.class);
    compensation.step("pay", it -> {}).compensatedBy((it, none) -> post(it.data()));
    var withResult = new SagaFlow<>("order", 1, String.class);
    withResult
        .step(
            "pay",
            String.class,
            it -> {
              post(it.data());
              return "paid";
            })
        .asPivot();

    assertRejected("'pay'", () -> Transactions.get(system).sagas(step));
    assertRejected("'undo pay'", () -> Transactions.get(system).sagas(compensation));
    assertRejected("'pay'", () -> Transactions.get(system).sagas(withResult));
  }

  private CompletionStage<Object> post(Object request) {
    return CompletableFuture.completedStage(request);
  }

  private static void assertRejected(String name, Runnable registration) {
    assertThatIllegalArgumentException()
        .isThrownBy(registration::run)
        .withMessageContainingAll(name, "Test.post", "toCompletableFuture().get()");
  }
}
