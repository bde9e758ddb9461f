package dev.troupe.starter.jobs;

import static dev.troupe.starter.jobs.Mailer.mails;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.jobs.Job;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that enqueue a job or start a saga with other data in each attempt. */
@Tag("slow")
class RetriedStepTest {
  private static final Signal<Boolean> GO = new Signal<>("go", Boolean.class);

  private final Mailer app = new Mailer(1, 1, Mailer.SMALL_HEAP);
  private final ActorSystem<?> system = app.await(CompletableFuture::completedStage);
  private final SagaFlow<Integer> flow = new SagaFlow<>("order", 1, Integer.class);
  private final List<Object> replies = new ArrayList<>();
  private Sagas<Integer> orders;
  private int attempts;
  private boolean mayReturn = true;

  @AfterEach
  void close() {
    app.close();
  }

  /** Makes the request, and then fails in the first attempt. */
  private void attempt(String key, Function<String, CompletionStage<?>> request)
      throws IOException, InterruptedException, ExecutionException {
    attempts++;
    replies.add(request.apply(key).toCompletableFuture().get());
    if (attempts == 1 || !mayReturn) {
      throw new IOException("the audit log did not reply");
    }
  }

  private Saga.Standing run(Function<String, CompletionStage<?>> request) {
    flow.step("confirm", it -> attempt(it.idempotencyKey(), request)).asPivot();
    return run();
  }

  private Saga.Standing run() {
    orders = app.await(it -> completedStage(Transactions.get(it).sagas(flow)));
    app.await(it -> orders.start("o1", 1));
    app.sim.runFor(ofSeconds(10));
    return order();
  }

  private Saga.Standing order() {
    return app.await(it -> orders.find("o1")).orElseThrow();
  }

  private Sagas<Integer> children() {
    var child = new SagaFlow<>("child", 1, Integer.class);
    child.awaitOptional(GO, ofSeconds(1));
    return app.await(it -> completedStage(Transactions.get(it).sagas(child)));
  }

  private void assertOneJob() {
    assertThat(app.list(false)).map(Job.Details::job).containsExactly((Long) replies.getFirst());
    assertThat(replies).hasSizeGreaterThan(1).containsOnly(replies.getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"payload", "due time", "delay"})
  void firstEnqueueReturnsTheEarlierJob(String varying) {
    var saga =
        run(
            key ->
                switch (varying) {
                  case "payload" -> mails(system).enqueue(key, attempts);
                  case "delay" -> mails(system).withDelay(ofHours(attempts)).enqueue(key, 1);
                  default ->
                      mails(system).withDueTime(Instant.ofEpochSecond(attempts)).enqueue(key, 1);
                });

    assertThat(saga.status()).isEqualTo(SagaStatus.COMPLETED);
    assertOneJob();
  }

  @Test
  void earlierJobIsFoundWhenItsKeyHasMovedToARow() {
    mayReturn = false;
    run(key -> mails(system).enqueue(key, attempts));
    app.sim.runFor(ofSeconds(10));
    var others = CoordinationService.get(system).jobQueue("others", Integer.class);
    app.each(0, 1_000, (any, it) -> others.withDelay(ofDays(1)).enqueue("k" + it, it));
    mayReturn = true;
    app.sim.runFor(ofMinutes(1));

    assertThat(order().status()).isEqualTo(SagaStatus.COMPLETED);
    assertThat(replies).hasSize(attempts);
    assertOneJob();
  }

  @Test
  void compensationHasItsOwnKey() {
    flow.step("charge", it -> {})
        .compensatedBy(
            (it, none) ->
                attempt(it.idempotencyKey(), key -> mails(system).enqueue(key, attempts)));
    flow.check("in stock", it -> false);

    assertThat(run().status()).isEqualTo(SagaStatus.COMPENSATED);
    assertOneJob();
  }

  @Test
  void serviceHasItsOwnKey() {
    SagaService<Integer> service =
        SagaService.blocking(
            (call, order) ->
                attempt(call.idempotencyKey(), key -> mails(system).enqueue(key, attempts)));
    app.sim
        .node("n1")
        .call("service", it -> Transactions.get(it).service("mailer", Integer.class, service));
    flow.step(Step.of("mailer", "send")).asPivot();

    assertThat(run().status()).isEqualTo(SagaStatus.COMPLETED);
    assertOneJob();
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "run", "startWithSignal"})
  void firstStartFindsTheEarlierSaga(String method) {
    var children = children();
    var saga =
        run(
            key ->
                switch (method) {
                  case "start" -> children.start(key, attempts);
                  case "run" -> children.run(key, attempts, ofSeconds(5));
                  default -> children.startWithSignal(key, attempts, GO, true);
                });

    assertThat(saga.status()).isEqualTo(SagaStatus.COMPLETED);
    var child = app.await(it -> children.find(saga.id() + "/confirm")).orElseThrow();
    assertThat(child.facts().entries().values()).singleElement().asString().startsWith("1");
  }

  @Test
  void equalCallAndOtherQueueAreNoSecondCall() {
    var others = CoordinationService.get(system).jobQueue("others", Integer.class);
    var saga =
        run(
            key ->
                others
                    .enqueue(key, -attempts)
                    .thenCompose(any -> mails(system).enqueue(key, attempts))
                    .thenCompose(any -> mails(system).enqueue(key, attempts)));

    assertThat(saga.status()).isEqualTo(SagaStatus.COMPLETED);
    assertOneJob();
  }

  /** A retry would adopt the first line's request for the second line, and so lose that one. */
  @ParameterizedTest
  @CsvSource({"false, false, 9", "true, false, 9", "false, true, 9", "false, false, 1"})
  void stepThatSendsEachUnsentLineUnderOneKeyIsParked(
      boolean starts, boolean hidesTheCause, int limit) {
    var children = children();
    var unsent = new ArrayList<>(List.of(1, 2, 3));
    flow.step(
            "send",
            it -> {
              for (Integer line : List.copyOf(unsent)) {
                String key = it.idempotencyKey();
                CompletionStage<?> sent =
                    starts ? children.start(key, line) : mails(system).enqueue(key, line);
                try {
                  sent.toCompletableFuture().get();
                } catch (ExecutionException e) {
                  throw hidesTheCause ? new IOException("some lines are unsent") : e;
                }
                unsent.removeFirst();
              }
            })
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(limit), ofSeconds(5))
        .asPivot();

    assertThat(run().status()).isEqualTo(SagaStatus.PARKED);
    app.await(it -> orders.deadLetterQueue().retryAll());
    app.sim.runFor(ofSeconds(10));
    assertThat(order().note()).contains("'send'", "Give each its own key");
    assertThat(unsent).containsExactly(2, 3);
  }

  /** From the second attempt on, the second call equals the stored one, and the first is new. */
  @ParameterizedTest
  @ValueSource(strings = {"enqueue", "enqueue at once", "start", "start at once"})
  void secondDifferentCallInOneAttemptIsRejected(String how) {
    var children = children();
    var saga =
        run(
            key -> {
              Function<Integer, CompletionStage<?>> call =
                  it ->
                      how.startsWith("start")
                          ? children.start(key, it)
                          : mails(system).enqueue(key, it);
              var first = call.apply(attempts);
              int second = attempts == 1 ? 0 : 1;
              return how.endsWith("at once")
                  ? first.thenCombine(call.apply(second), (one, other) -> one)
                  : first.thenCompose(any -> call.apply(second));
            });

    assertThat(saga.status()).isEqualTo(SagaStatus.PARKED);
    for (int resumed = 0; resumed < 2; resumed++) {
      app.await(it -> orders.deadLetterQueue().retry("o1"));
      app.sim.runFor(ofSeconds(10));
      assertThat(order().status()).isEqualTo(SagaStatus.PARKED);
    }
    assertThat(attempts).isEqualTo(3);
    assertThat(replies).isEmpty();
    assertThat(app.sim.log())
        .anyMatch(it -> it.contains(how.startsWith("start") ? "other data" : "different job"));
  }

  @Test
  void anotherKeyIsStillRejectedWithOtherData() {
    var saga = run(key -> mails(system).enqueue(key + "/mail", attempts));

    assertThat(saga.status()).isEqualTo(SagaStatus.RUNNING);
    assertThat(app.sim.log()).anyMatch(it -> it.contains("different job"));
  }
}
