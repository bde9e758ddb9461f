package dev.troupe.testkit;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.typesafe.config.ConfigFactory;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DroppedStageRegistrationTest {
  @Test
  void settingRejectsEveryKindOfFunctionThatDropsAStage() {
    try (var troupe =
        TroupeTestKit.create(ConfigFactory.parseString("troupe.calls.dropped-stages = reject"))) {
      var transactions = Transactions.get(troupe.system());
      var jobs = CoordinationService.get(troupe.system()).jobQueue("mail", String.class);
      var outbox = transactions.outbox("events", String.class);
      SagaService<String> cards = SagaService.blocking((call, data) -> post(data));

      assertFlowsAreRejected(troupe.system());
      assertRejected("'mail'", () -> jobs.handle(this::post));
      assertRejected("'events'", () -> outbox.handle((message, it) -> post(it)));
      assertRejected("'cards'", () -> transactions.service("cards", String.class, cards));
      assertRejected("'mail'", () -> jobs.process(it -> post(it).thenAccept(this::post)));
      assertRejected("'mail'", () -> jobs.process((it, claim) -> post(it).thenAccept(this::post)));
      assertRejected("'events'", () -> outbox.forEach((to, it) -> post(it).thenAccept(this::post)));
      assertRejected(
          "'bank'",
          () ->
              transactions.service(
                  "bank", String.class, (call, it) -> post(it).thenAccept(this::post)));
      jobs.process(
          it -> {
            var reply = post(it).thenCompose(this::post);
            reply.thenRun(() -> {});
            return reply;
          });
    }
  }

  @Test
  void byDefaultTheKitWarns() {
    try (var troupe = TroupeTestKit.create()) {
      var jobs = CoordinationService.get(troupe.system()).jobQueue("mail", String.class);

      LoggingTestKit.warn("drops the stage").expect(troupe.system(), () -> jobs.handle(this::post));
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

    var chain = new SagaFlow<>("order", 1, String.class);
    chain.run("pay", it -> post(it).thenAccept(this::post)).asPivot();
    var undo = new SagaFlow<>("order", 1, String.class);
    undo.run("pay", this::post).undoneBy((it, none) -> post(it).thenAccept(this::post));

    assertRejected("'pay'", () -> Transactions.get(system).sagas(chain));
    assertRejected("'undo pay'", () -> Transactions.get(system).sagas(undo));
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
