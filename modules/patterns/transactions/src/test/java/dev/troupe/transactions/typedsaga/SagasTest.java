package dev.troupe.transactions.typedsaga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.resilience.Guard;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SagasTest {

  record Payment(String account, int cents) {}

  private static final SagaDefinition PAY =
      SagaDefinition.named("pay", 1)
          .step(Step.of("bank", "debit").undoneBy("refund"))
          .pivot(Step.of("shop", "deliver"))
          .build();

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private boolean refundsFail;
  private boolean shopIsDown;

  private SagaParticipant<Payment, Integer> bank(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("bank", Payment.class, Integer.class)
        .statePer(Payment::account, 1_000)
        .action("debit", (balance, it) -> balance - positive(it.cents()))
        .action("credit", (balance, it) -> balance + it.cents())
        .compensation("refund", (balance, it) -> balance + positive(refundsFail ? 0 : it.cents()))
        .start();
  }

  private static int positive(int cents) {
    if (cents <= 0) {
      throw new IllegalArgumentException(cents + " cents");
    }
    return cents;
  }

  private static Sagas<Payment> payments(ActorSystem<?> system) {
    return Transactions.get(system).sagas(Payment.class, PAY);
  }

  /** Refuses odd amounts. */
  private CompletionStage<?> deliver(SagaService.Call call, Payment payment) {
    if (shopIsDown) {
      throw new IllegalStateException("the shop is down");
    }
    return payment.cents() % 2 == 0
        ? CompletableFuture.completedStage(call)
        : CompletableFuture.failedStage(RejectedException.conclusive("odd amount"));
  }

  private Simulation start(long seed, String settings) {
    return Simulation.seeded(seed)
        .config("troupe.saga { shards = 1, snapshot-every = 10, %s }".formatted(settings))
        .check(Check.READ_BACK, Check.CHILDREN_WATCHED)
        .node(
            "n1",
            node ->
                Behaviors.setup(
                    context -> {
                      bank(context.getSystem());
                      Transactions.get(context.getSystem())
                          .service("shop", Payment.class, this::deliver);
                      payments(context.getSystem());
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(Duration.ofSeconds(1));
  }

  /** Returns the result of a request, or its failure. */
  static Object call(Simulation sim, Function<ActorSystem<?>, CompletionStage<?>> request) {
    var outcome = new ArrayList<Object>();
    sim.node("n1")
        .call(
            "request",
            system ->
                request
                    .apply(system)
                    .whenComplete(
                        (value, failure) ->
                            outcome.add(failure == null ? value : Guard.cause(failure))));
    sim.eventually(Duration.ofMinutes(2), "a reply", () -> !outcome.isEmpty());
    return outcome.getFirst();
  }

  private static Object pay(Simulation sim, String key, int cents) {
    return call(
        sim,
        it ->
            payments(it)
                .run(key, new Payment("ada", cents), TIMEOUT)
                .thenApply(Saga.Standing::status));
  }

  private Object balance(Simulation sim) {
    return call(sim, it -> bank(it).state("ada"));
  }

  @Test
  void keyExpiresOnlyAfterTheParticipantsHaveEvictedItsSaga() {
    try (var sim = start(1, "max-finished = 1, finished-ttl = 1m")) {
      pay(sim, "p", 100);
      for (int i = 0; !call(sim, it -> payments(it).find("p")).equals(Optional.empty()); i++) {
        assertThat(i).isLessThan(10);
        pay(sim.runFor(Duration.ofMinutes(8)), "refused" + i, 0);
      }
      assertThat(pay(sim, "p", 200)).isEqualTo(SagaStatus.COMPLETED);
      assertThat(balance(sim)).isEqualTo(700);
    }
  }

  /** With a write per request, the bank alone would need sixty fsyncs of about a millisecond. */
  @Test
  void concurrentSagasShareTheWritesOfAParticipant() {
    try (var sim = start(1, "shards = 32, snapshot-every = 2000")) {
      var ends = new ArrayList<Saga.Standing>();
      for (int i = 0; i < 60; i++) {
        String key = "p" + i;
        sim.node("n1")
            .call(
                "run",
                it -> payments(it).run(key, new Payment("ada", 2), TIMEOUT).thenAccept(ends::add));
      }
      sim.eventually(Duration.ofMillis(45), "all sagas end", () -> ends.size() == 60);
      assertThat(balance(sim)).isEqualTo(1_000 - 60 * 2);
    }
  }

  @SimulationTest(seeds = 3)
  void eachStepAppliesOnceAcrossCrashes(long seed) {
    var random = new SplittableRandom(seed);
    try (var sim = start(seed, "")) {
      for (int cents = 1; cents <= 10; cents++) {
        var payment = new Payment("ada", cents);
        sim.node("n1").call("start", it -> payments(it).start("p" + payment.cents(), payment));
        long crashAt = sim.steps() + random.nextInt(150);
        sim.runUntil(Duration.ofSeconds(1), () -> sim.steps() >= crashAt);
        sim.node("n1").crash();
        sim.node("n1").restart();
        sim.runFor(Duration.ofMillis(100));
        assertThat(pay(sim, "p" + cents, cents))
            .isEqualTo(cents % 2 == 0 ? SagaStatus.COMPLETED : SagaStatus.COMPENSATED);
      }
      assertThat(balance(sim)).isEqualTo(1_000 - (2 + 4 + 6 + 8 + 10));
    }
  }

  @Test
  void failuresSayWhetherTheSagaStarted() {
    try (var sim = start(1, "max-running = 1, max-failing = 0, max-waiting = 0")) {
      assertThat(pay(sim, "zero", 0)).as("the action throws").isEqualTo(SagaStatus.COMPENSATED);
      assertThat(pay(sim, "zero", 2))
          .isInstanceOf(RejectedException.class)
          .asString()
          .contains("other data");
      assertThat(pay(sim, " ", 2)).isInstanceOf(RejectedException.class);
      assertThat(pay(sim, "\ud800", 2)).isInstanceOf(RejectedException.class);
      assertThat(call(sim, it -> payments(it).start("big", new Payment("x".repeat(66_000), 2))))
          .isInstanceOf(RejectedException.class);
      assertThat(call(sim, it -> payments(it).find("big"))).isEqualTo(Optional.empty());

      shopIsDown = true;
      assertThat(pay(sim, "slow", 2)).isInstanceOf(OutcomeUnknownException.class);
      assertThat(pay(sim, "next", 2))
          .isInstanceOf(UnavailableException.class)
          .asString()
          .contains("troupe.saga.max-running = 1");
      shopIsDown = false;
      assertThat(pay(sim, "slow", 2)).isEqualTo(SagaStatus.COMPLETED);
      assertThat(balance(sim)).isEqualTo(998);
    }
  }

  @Test
  void parkedSagaIsCompensatedLongAfterOtherOutcomesWereEvicted() {
    try (var sim = start(1, "sessions.window = 15m")) {
      Function<ActorSystem<?>, CompletionStage<?>> fee =
          it -> bank(it).perform("fee", "debit", new Payment("ada", 100));
      refundsFail = true;
      assertThat(pay(sim, "odd", 1)).isEqualTo(SagaStatus.PARKED);
      assertThat(call(sim, fee)).isEqualTo(Done.done());
      assertThat(call(sim, fee)).isEqualTo(Done.done());
      assertThat(call(sim, it -> bank(it).perform("x", "refund", new Payment("ada", 1))))
          .isInstanceOf(RejectedException.class);
      assertThat(balance(sim)).isEqualTo(899);

      sim.runFor(Duration.ofHours(2));
      call(sim, fee);
      assertThat(balance(sim)).as("the key of the fee was evicted").isEqualTo(799);
      refundsFail = false;
      call(
          sim,
          it ->
              Asks.get(it)
                  .<Saga.Command, Saga.OperatorReply>ask(
                      payments(it).orchestrator(),
                      replyTo -> new Saga.Resume(RequestKey.of("pay:odd"), "ops", replyTo),
                      TIMEOUT));
      assertThat(pay(sim, "odd", 1)).isEqualTo(SagaStatus.COMPENSATED);
      assertThat(balance(sim)).isEqualTo(800);
    }
  }

  @Test
  void sagasAreRejectedOnAClusterWithoutASharedJournal() {
    var world =
        Simulation.seeded(1)
            .config(
                "pekko.actor.provider = cluster, pekko.persistence.journal.plugin = troupe.journal")
            .node("n1", node -> Behaviors.empty());
    try (var sim = world.start().runFor(Duration.ofSeconds(1))) {
      assertThat(
              call(sim, it -> CompletableFuture.completedStage(it).thenApply(SagasTest::payments)))
          .isInstanceOf(SettingsException.class)
          .asString()
          .contains("a journal that all nodes share");
    }
  }

  @Test
  void sagaIsParkedIfItsParticipantLacksTheCompensation() {
    var misdeclared =
        SagaDefinition.named("misdeclared", 1)
            .step(Step.of("bank", "debit").undoneBy("credit"))
            .pivot(Step.of("shop", "deliver"))
            .build();
    try (var sim = start(1, "")) {
      assertThat(statusOf(sim, misdeclared)).isEqualTo(SagaStatus.PARKED);
      assertThat(balance(sim)).isEqualTo(999);
    }
  }

  /** An earlier attempt may have run on a node whose build could read the data. */
  @Test
  void serviceThatCannotReadTheDataLeavesTheOutcomeUnknown() {
    var mail = SagaDefinition.named("mail", 1).pivot(Step.of("post", "send")).build();
    try (var sim = start(1, "")) {
      sim.node("n1")
          .call(
              "start",
              it -> Transactions.get(it).service("post", Long.class, (call, data) -> null));
      assertThat(statusOf(sim, mail)).isInstanceOf(OutcomeUnknownException.class);
    }
  }

  private static Object statusOf(Simulation sim, SagaDefinition definition) {
    return call(
        sim,
        it ->
            Transactions.get(it)
                .sagas(Payment.class, definition)
                .run("key", new Payment("ada", 1), TIMEOUT)
                .thenApply(Saga.Standing::status));
  }

  @Test
  void restartDoesNotRestoreAnEvictedRefusalOverALaterSuccess() {
    try (var sim = start(1, "sessions.window = 15m")) {
      assertThat(call(sim, it -> bank(it).perform("fee", "debit", new Payment("ada", 0))))
          .isInstanceOf(RejectedException.class);
      sim.runFor(Duration.ofHours(1));
      Function<ActorSystem<?>, CompletionStage<?>> fee =
          it -> bank(it).perform("fee", "debit", new Payment("ada", 100));
      assertThat(call(sim, fee)).isEqualTo(Done.done());
      sim.node("n1").crash();
      sim.node("n1").restart();
      assertThat(call(sim.runFor(Duration.ofSeconds(1)), fee)).isEqualTo(Done.done());
      assertThat(balance(sim)).isEqualTo(900);
    }
  }

  @Test
  void callerThatResendsItsWaitLeavesRoomForOtherWaiters() {
    try (var sim = start(1, "max-waiting = 2")) {
      shopIsDown = true;
      assertThat(pay(sim, "slow", 2)).isInstanceOf(OutcomeUnknownException.class);
      sim.after(Duration.ofSeconds(1), () -> shopIsDown = false);
      assertThat(
              call(
                  sim,
                  it ->
                      Asks.get(it)
                          .<Saga.Command, Saga.GetReply>ask(
                              payments(it).orchestrator(),
                              replyTo -> new Saga.AwaitEnd(RequestKey.of("pay:slow"), replyTo),
                              TIMEOUT)
                          .thenApply(reply -> ((Saga.Standing) reply).status())))
          .isEqualTo(SagaStatus.COMPLETED);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"action", "data"})
  void stepThatAnOldBuildCannotReadCompletesAfterTheDeploy(String unknown) {
    var mail = SagaDefinition.named("mail", 1).pivot(Step.of("post", "send")).build();
    try (var sim = start(1, "")) {
      if (unknown.equals("action")) {
        startPost(sim, Payment.class, "print");
      } else {
        startPost(sim, Long.class, "send");
      }
      assertThat(statusOf(sim, mail)).isInstanceOf(OutcomeUnknownException.class);
      assertThat(sim.log()).anyMatch(it -> it.contains("Participant 'post' cannot perform 'send'"));

      sim.node("n1").kill();
      sim.node("n1").restart();
      startPost(sim, Payment.class, "send");
      assertThat(statusOf(sim, mail)).isEqualTo(SagaStatus.COMPLETED);
    }
  }

  private static <T> void startPost(Simulation sim, Class<T> data, String action) {
    call(
        sim,
        it ->
            Transactions.get(it)
                .participant("post", data, Integer.class)
                .statePer(any -> "sent", 0)
                .action(action, (sent, any) -> sent + 1)
                .start()
                .state("sent"));
  }
}
