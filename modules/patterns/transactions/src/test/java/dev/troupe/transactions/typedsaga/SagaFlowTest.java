package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Signal.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SagaFlowTest {
  private static final Signal<String> APPROVAL = new Signal<>("approval", String.class);

  private final List<String> calls = new ArrayList<>();
  private final SagaFlow<Integer> flow = new SagaFlow<>("order", 1, Integer.class);
  private final FlowStep<Integer, String> payment =
      flow.call("charge", String.class, it -> slowly("payment of " + it.data()))
          .onlyIf(it -> it.data() > 0)
          .undoneBy((it, paid) -> slowly("refund " + paid.orElse("unknown")));
  private SagaFlow<Integer> deployed = flow;
  private ActorSystem<?> system;
  private Sagas<Integer> sagas;

  private CompletionStage<String> slowly(String what) {
    calls.add(what);
    return Patterns.after(ofSeconds(1), system, () -> completedStage(what));
  }

  private Simulation start() {
    return start("");
  }

  private Simulation start(String settings) {
    return Simulation.seeded(1)
        .config("troupe.saga { shards = 1, snapshot-every = 10, max-finished = 1 }\n" + settings)
        .node(
            "n1",
            node ->
                Behaviors.setup(
                    context -> {
                      system = context.getSystem();
                      sagas = Transactions.get(system).sagas(deployed);
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(ofSeconds(1));
  }

  private Saga.Standing find(Simulation sim) {
    return (Saga.Standing)
        call(sim.runFor(ofSeconds(10)), it -> sagas.find("k").thenApply(Optional::orElseThrow));
  }

  static void restartAfter(Simulation sim, Duration outage) {
    sim.node("n1").crash();
    sim.runFor(outage).node("n1").restart();
    sim.runFor(ofSeconds(1));
  }

  private Object signal(Simulation sim, String value) {
    return call(sim, it -> sagas.signal("k", APPROVAL, value));
  }

  @Test
  void earlySignalCountsOnceAndTheResultOutlastsTheSteps() {
    var approver = flow.await(APPROVAL, ofDays(30));
    var receipt = flow.returns(String.class, it -> it.get(payment) + " by " + it.get(approver));
    try (var sim = start()) {
      assertThat(signal(sim, "ada")).isInstanceOf(RejectedException.class);
      call(sim, it -> sagas.start("k", 5));
      assertThat(Stream.of("ada", "bob", "ada").map(it -> signal(sim, it)))
          .containsExactly(Delivery.ACCEPTED, Delivery.IGNORED, Delivery.ACCEPTED);
      assertThat(call(sim, it -> sagas.signal("k", new Signal<>("other", String.class), "")))
          .asString()
          .contains("does not wait for the signal 'other'");
      assertThat(sagas.result(find(sim), receipt)).contains("payment of 5 by ada");

      for (String key : List.of("a", "b", "c")) {
        call(sim, it -> sagas.start(key, 0).thenCompose(any -> sagas.cancel(key, "test")));
      }
      restartAfter(sim, ofSeconds(1));
      assertThat(sagas.result(find(sim), receipt)).contains("payment of 5 by ada");
      assertThat(signal(sim, "ada")).isEqualTo(Delivery.FINISHED);
      assertThat(calls).containsExactly("payment of 5");
    }
  }

  @Test
  void timeoutOutlastsRestartsAndCompensatesWithTheResult() {
    flow.await(APPROVAL, ofDays(30));
    try (var sim = start()) {
      call(sim, it -> sagas.start("k", 5));
      restartAfter(sim.runFor(ofSeconds(5)), ofDays(30).minusMinutes(1));
      assertThat(find(sim).note()).startsWith("waits for approval signal until");
      assertThat(find(sim.runFor(ofMinutes(1))).status()).isEqualTo(SagaStatus.COMPENSATED);
      assertThat(signal(sim, "late")).isEqualTo(Delivery.IGNORED);
      assertThat(calls).containsExactly("payment of 5", "refund payment of 5");
    }
  }

  @Test
  void skippedStepHasNoResultAndNoCompensation() {
    flow.sleep("pause", ofMinutes(1));
    var approver = flow.awaitOptional(APPROVAL, ofMinutes(1));
    flow.check("any", it -> it.find(payment).or(() -> it.find(approver)).isPresent());
    try (var sim = start()) {
      call(sim, it -> sagas.start("k", 0));
      assertThat(find(sim.runFor(ofSeconds(105))).status()).isEqualTo(SagaStatus.RUNNING);
      assertThat(find(sim).note()).isEqualTo("any was refused: the check does not hold");
      assertThat(calls).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"500, COMPENSATED", "1500, COMPENSATED", "2500, COMPLETED"})
  void cancellationAwaitsTheStepInFlightAndEndsAtThePivot(int millis, SagaStatus outcome) {
    flow.sleep("pause", ofSeconds(1));
    flow.run("ship", it -> slowly("ship")).asPivot();
    try (var sim = start()) {
      boolean isInTime = outcome == SagaStatus.COMPENSATED;
      call(sim, it -> sagas.start("k", 5));
      assertThat(call(sim.runFor(ofMillis(millis)), it -> sagas.cancel("k", "test")))
          .isEqualTo(isInTime);
      assertThat(find(sim).status()).isEqualTo(outcome);
      assertThat(call(sim, it -> sagas.cancel("k", "again"))).isEqualTo(isInTime);
      assertThat(calls).containsExactly("payment of 5", isInTime ? "refund payment of 5" : "ship");
    }
  }

  @Test
  void flowIsCancelledAlthoughNotAllNodesAreKnownToBeUpgraded() {
    try (var sim = start("troupe.replicated-log.max-feature-level = 2")) {
      call(sim, it -> sagas.start("k", 5));
      assertThat(call(sim.runFor(ofMillis(500)), it -> sagas.cancel("k", "test"))).isEqualTo(true);
      assertThat(find(sim).status()).isEqualTo(SagaStatus.COMPENSATED);
    }
  }

  @Test
  void sleepEndsOnTimeWhileOtherSagasRecoverSlowly() {
    flow.run("hang", it -> new CompletableFuture<>()).onlyIf(it -> it.data() < 0).leavingNothing();
    flow.sleep("pause", ofSeconds(5));
    try (var sim = start("troupe.saga.max-recovering = 1")) {
      IntStream.range(0, 20).forEach(i -> call(sim, it -> sagas.start("a" + i, -1)));
      call(sim, it -> sagas.start("k", 0));
      restartAfter(sim.runFor(ofSeconds(1)), ofSeconds(1));
      assertThat(find(sim).status()).isEqualTo(SagaStatus.COMPLETED);
    }
  }

  @Tag("slow")
  @Test
  void deadlineThatPassedWithoutTheDefinitionEndsTheWaitAfterTheNextDeploy() {
    flow.deadline(ofMinutes(1)).await(APPROVAL, ofDays(30));
    try (var sim = start("troupe.saga { max-recovering = 1, max-resident-sagas = 20 }")) {
      IntStream.range(0, 60).forEach(i -> call(sim, it -> sagas.start("k" + (99 - i), 5)));
      deployed = new SagaFlow<>("order", 2, Integer.class);
      deployed.sleep("pause", ofSeconds(1));
      restartAfter(sim.runFor(ofSeconds(5)), ofSeconds(1));
      deployed = flow;
      restartAfter(sim.runFor(ofMinutes(2)), ofSeconds(1));
      sim.runFor(ofMinutes(5));
      assertThat(calls.stream().filter(it -> it.startsWith("refund")).count()).isEqualTo(60);
    }
  }
}
