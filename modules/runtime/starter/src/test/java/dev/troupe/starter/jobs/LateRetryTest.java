package dev.troupe.starter.jobs;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.starter.jobs.KeyedCalls.Pay;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A manual retry repeats no keyed call, unless the operator has confirmed that it may. */
@Tag("slow")
class LateRetryTest {
  private static CompletionStage<?> payThenFail(KeyedCalls calls) {
    return calls
        .all("order", new Pay(100))
        .thenRun(
            () -> {
              throw new RejectedException("the partner refuses");
            });
  }

  private static DeadLetters deadJob(Mailer app, KeyedCalls calls) {
    return app.await(
        system -> {
          var queue = CoordinationService.get(system).jobQueue("settle", Integer.class);
          queue.process(job -> payThenFail(calls));
          return queue.enqueue(1).thenApply(any -> queue.deadLetterQueue());
        });
  }

  @Test
  void deadJobRepeatsItsCallsOnlyAfterAConfirmation() {
    try (var app = new Mailer(1, 1, "")) {
      var calls = KeyedCalls.start(app);
      retryAfter10And20Days(app, calls, deadJob(app, calls));
    }
  }

  @Test
  void parkedSagaRepeatsItsCallsOnlyAfterAConfirmationHoweverLongItSlept() {
    try (var app = new Mailer(1, 1, "")) {
      var calls = KeyedCalls.start(app);
      var flow = new SagaFlow<>("order", 1, Integer.class);
      flow.step("accept", it -> {}).asPivot();
      flow.sleep("trial", ofDays(30));
      flow.run("settle", it -> payThenFail(calls));
      DeadLetters parked = start(app, flow);
      app.sim.skip(ofDays(30));
      retryAfter10And20Days(app, calls, parked);
    }
  }

  @Test
  void ageOfAStepCountsFromItsRound() {
    try (var app = new Mailer(1, 1, "")) {
      var calls = KeyedCalls.start(app);
      var flow = new SagaFlow<>("subscription", 1, Integer.class);
      flow.step("accept", it -> {}).asPivot();
      var bill = flow.run("bill", it -> it.round() < 3 ? completedStage(0) : payThenFail(calls));
      flow.sleep("month", ofDays(30));
      flow.repeatFrom(bill, it -> true);
      DeadLetters parked = start(app, flow);
      app.sim.runFor(ofSeconds(1)).skip(ofDays(60));
      retryAfter10And20Days(app, calls, parked);
    }
  }

  @Test
  void ageOfACompensationCountsFromTheRefusalThatCausedIt() {
    try (var app = new Mailer(1, 1, "")) {
      var calls = KeyedCalls.start(app);
      var flow = new SagaFlow<>("order", 1, Integer.class);
      flow.step("charge", it -> {}).undoneBy((it, none) -> payThenFail(calls));
      flow.sleep("trial", ofDays(30));
      flow.run("ship", it -> failedStage(new RejectedException("sold out"))).asPivot();
      DeadLetters parked = start(app, flow);
      app.sim.skip(ofDays(30));
      retryAfter10And20Days(app, calls, parked);
    }
  }

  private static DeadLetters start(Mailer app, SagaFlow<Integer> flow) {
    return app.await(
        system -> {
          var sagas = Transactions.get(system).sagas(flow);
          return sagas.start("1", 1).thenApply(any -> sagas.deadLetterQueue());
        });
  }

  @Test
  void shortTtlOfOneKindOfKeyAsksForAConfirmationOnlyAfter48Hours() {
    try (var app = new Mailer(1, 1, Mailer.WORKERS + "troupe.saga.finished-ttl = 1h")) {
      app.enqueue(-1, 0, ofSeconds(1));
      app.sim.runFor(ofSeconds(10)).skip(ofHours(47));
      assertThat(app.<Integer>await(it -> Mailer.mails(it).deadLetterQueue().retryAll())).isOne();
      app.sim.runFor(ofSeconds(10)).skip(ofHours(2));

      assertThatThrownBy(() -> app.await(it -> Mailer.mails(it).deadLetterQueue().retryAll()))
          .hasMessageContaining("could take effect again");
    }
  }

  @Test
  void keysOutlastALongerRetention() {
    try (var app = new Mailer(1, 1, "troupe.coordination.jobs.dead-letter-retention = 60d")) {
      var calls = KeyedCalls.start(app);
      DeadLetters dead = deadJob(app, calls);
      app.sim.runFor(ofSeconds(10)).skip(ofDays(59));
      assertPaidAfterRetry(app, calls, dead, 100);
    }
  }

  @Test
  void jobThatFailedBeforeTheUpgradeNeedsAConfirmationAfter48Hours() {
    try (var app =
        new Mailer(1, 1, Mailer.WORKERS + "troupe.replicated-log.max-feature-level = 4")) {
      app.enqueue(-1, 0, ofSeconds(1));
      app.sim.runFor(ofSeconds(10));
      assertThat(app.<Integer>await(it -> Mailer.mails(it).deadLetterQueue().retryAll())).isOne();
      app.sim.runFor(ofSeconds(10));
      app.restartAfter(ofHours(64), "troupe.replicated-log.max-feature-level = 5");

      assertThatThrownBy(() -> app.await(it -> Mailer.mails(it).deadLetterQueue().retryAll()))
          .hasMessageContaining("keys last 48 hours");
    }
  }

  @Test
  void onlyASagaFromBeforeTheUpgradeNeedsAConfirmationAfter48Hours() {
    try (var app = new Mailer(1, 1, "troupe.replicated-log.max-feature-level = 4")) {
      app.await(it -> refusedOrders(it).start("old", 1));
      app.sim.runFor(ofSeconds(10));
      app.restartAfter(ofHours(1), "troupe.replicated-log.max-feature-level = 5");
      var sagas = app.await(it -> completedStage(refusedOrders(it)));
      app.sim.runFor(ofSeconds(20));
      app.await(any -> sagas.start("new", 1));
      assertThat(app.<Boolean>await(any -> sagas.deadLetterQueue().retry("old"))).isTrue();
      app.sim.runFor(ofSeconds(10));
      app.restartAfter(ofHours(64), "");
      var parked = app.await(it -> completedStage(refusedOrders(it).deadLetterQueue()));

      assertThatThrownBy(() -> app.await(any -> parked.retry("old")))
          .hasMessageContaining("keys last 48 hours");
      assertThatThrownBy(() -> app.await(any -> parked.retryAll()))
          .hasMessageContaining("order:old");
      assertThat(app.<Boolean>await(any -> parked.retry("new"))).isTrue();
      assertThat(app.<Boolean>await(any -> parked.confirmed().retry("old"))).isTrue();
    }
  }

  @Test
  void firstSagaOfANewClusterNeedsNoConfirmationAfter48Hours() {
    try (var app = new Mailer(1, 3, "")) {
      DeadLetters parked = start(app, refusedOrder());
      app.sim.runFor(ofSeconds(10)).skip(ofDays(3));

      assertThat(app.<Integer>await(any -> parked.retryAll())).isOne();
    }
  }

  private static Sagas<Integer> refusedOrders(ActorSystem<?> system) {
    return Transactions.get(system).sagas(refusedOrder());
  }

  private static SagaFlow<Integer> refusedOrder() {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step("accept", it -> {}).asPivot();
    flow.run("settle", it -> failedStage(new RejectedException("the partner refuses")));
    return flow;
  }

  private static void retryAfter10And20Days(Mailer app, KeyedCalls calls, DeadLetters dead) {
    app.sim.runFor(ofSeconds(10)).skip(ofDays(10));
    assertPaidAfterRetry(app, calls, dead, 100);

    app.sim.skip(ofDays(10).plusHours(1));
    String id = app.await(any -> dead.list(1)).getFirst().id();
    assertThatThrownBy(() -> app.await(any -> dead.retry(id)))
        .hasCauseInstanceOf(RejectedException.class)
        .hasMessageContainingAll(id, "20 days", "18 days", "could take effect again");
    assertThatThrownBy(() -> app.await(any -> dead.retryAll()))
        .hasCauseInstanceOf(RejectedException.class);
    assertPaidAfterRetry(app, calls, dead.confirmed(), 200);
  }

  private static void assertPaidAfterRetry(
      Mailer app, KeyedCalls calls, DeadLetters dead, long cents) {
    assertThat(app.<Integer>await(any -> dead.retryAll())).isOne();
    app.sim.runFor(ofSeconds(10));
    assertThat(app.<List<Long>>await(any -> calls.paid())).containsOnly(cents);
  }
}
