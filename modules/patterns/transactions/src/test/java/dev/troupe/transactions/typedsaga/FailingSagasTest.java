package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries, dead letters, deploys and shutdowns, with a service that each test controls. */
@Tag("slow")
@Tag("sweep")
class FailingSagasTest {

  private static final Step SEND = Step.of("post", "send");
  private static final Step SEND_ONCE =
      SEND.retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofSeconds(2));

  private SagaDefinition definition = mail(1, SEND);
  private SagaService<Integer> post = (call, data) -> completedStage(data);
  private Consumer<Transactions> participants =
      it -> it.service("post", Integer.class, (call, data) -> post.perform(call, data));
  private Sagas<Integer> sagas;
  private ActorSystem<?> system;

  private static SagaDefinition mail(int version, Step step) {
    return SagaDefinition.named("mail", version).pivot(step).build();
  }

  private Simulation start(String settings) {
    return Simulation.seeded(1)
        .config("troupe.saga { %s }".formatted(settings))
        .node(
            "n1",
            node ->
                Behaviors.setup(
                    context -> {
                      system = context.getSystem();
                      participants.accept(Transactions.get(system));
                      sagas = Transactions.get(system).sagas(Integer.class, definition);
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(ofSeconds(1));
  }

  private static void restart(Simulation sim) {
    sim.node("n1").stop();
    sim.eventually(ofMinutes(1), "it exits", () -> !sim.node("n1").isUp());
    sim.node("n1").restart();
    sim.runFor(ofSeconds(1));
  }

  private Object run(Simulation sim, int data) {
    return call(
        sim, it -> sagas.run("k" + data, data, ofSeconds(70)).thenApply(Saga.Standing::status));
  }

  private Object deadLetters(Simulation sim) {
    return call(sim, it -> sagas.deadLetterQueue().list(1_000));
  }

  private double gauge() {
    return Monitoring.get(system).meters().all().stream()
        .filter(it -> it.metric.name().equals("troupe.dead.letters"))
        .findFirst()
        .orElseThrow()
        .value();
  }

  @Test
  void defaultRetriesOutlastANightAndLogTheCause() {
    try (var sim = start("shards = 1")) {
      post = (call, data) -> failedStage(new IllegalStateException(new IOException("no route")));
      call(sim, it -> sagas.start("k1", 1));
      sim.runFor(ofHours(12));
      assertThat(sim.log()).anyMatch(it -> it.contains("saga 'mail'") && it.contains("no route"));
      post = (call, data) -> completedStage(data);
      assertThat(run(sim, 1)).isEqualTo(SagaStatus.COMPLETED);
    }
  }

  @Test
  void parkedSagasAreListedMeasuredRetriedAndDropped() {
    definition = mail(1, SEND_ONCE);
    try (var sim = start("shards = 2, max-running = 1")) {
      post = (call, data) -> failedStage(RejectedException.byTroupe("the queue is full"));
      IntStream.range(0, 120).forEach(i -> assertThat(run(sim, i)).isEqualTo(SagaStatus.PARKED));
      restart(sim);
      var queue = sagas.deadLetterQueue();
      assertThat(gauge()).isEqualTo(120);
      assertThat((List<?>) call(sim, it -> queue.list(110)))
          .hasSize(110)
          .doesNotHaveDuplicates()
          .first()
          .asString()
          .contains("id=k0, payload=0", "the queue is full", "attempts=1");
      assertThat(call(sim, it -> queue.retryAll())).as("they fail again").isEqualTo(120);
      sim.runFor(ofSeconds(1));

      post = (call, data) -> completedStage(data);
      assertThat(call(sim, it -> queue.drop("k0"))).isEqualTo(true);
      assertThat(call(sim, it -> queue.retry("k0"))).isEqualTo(false);
      assertThat(call(sim, it -> queue.retry("k1"))).isEqualTo(true);
      assertThat(call(sim, it -> queue.retryAll())).isEqualTo(118);
      assertThat(run(sim, 0)).isEqualTo(SagaStatus.ABANDONED);
      assertThat(run(sim, 1)).isEqualTo(SagaStatus.COMPLETED);
      assertThat(gauge()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"no node runs", "no such action", "cannot perform", "version 2"})
  void sagaWaitsVisiblyForADeployAndUsesNoAttempt(String reason) {
    var complete = participants;
    definition = mail(2, SEND_ONCE);
    post = (call, data) -> new CompletableFuture<>();
    try (var sim = start("shards = 1")) {
      call(sim, it -> sagas.start("k1", 1));
      switch (reason) {
        case "no node runs" -> participants = it -> {};
        case "no such action" ->
            participants =
                it ->
                    it.participant("post", Integer.class, Integer.class)
                        .statePer(any -> "", 0)
                        .start();
        case "cannot perform" ->
            participants = it -> it.service("post", SagasTest.Payment.class, (call, data) -> null);
        default -> definition = mail(1, SEND_ONCE);
      }
      restart(sim);
      sim.runFor(ofMinutes(5));
      assertThat(deadLetters(sim)).asString().contains("id=k1", reason);
      assertThat(sim.log()).anyMatch(it -> it.contains(reason));
      assertThat(gauge()).isEqualTo(1);

      participants = complete;
      definition = mail(2, SEND_ONCE);
      post = (call, data) -> completedStage(data);
      restart(sim);
      assertThat(run(sim, 1)).isEqualTo(SagaStatus.COMPLETED);
      assertThat(deadLetters(sim)).isEqualTo(List.of());
    }
  }

  @Test
  void gracefulShutdownFinishesTheCallsInFlightAndStartsNoOthers() {
    var calls = new ArrayList<String>();
    definition =
        SagaDefinition.named("mail", 1).pivot(Step.of("post", "print")).step(SEND_ONCE).build();
    post =
        (call, data) -> {
          calls.add(call.action());
          return Patterns.after(ofSeconds(1), system, () -> completedStage(data));
        };
    try (var sim = start("shards = 1")) {
      call(sim, it -> sagas.start("k1", 1));
      restart(sim.runFor(ofMillis(100)));
      assertThat(run(sim, 1)).isEqualTo(SagaStatus.COMPLETED);
      assertThat(calls).containsExactly("print", "send");
    }
  }

  @Test
  void cancelledStartIsNotSentAndInvalidKeyIsRejected() {
    try (var sim = start("shards = 1")) {
      sim.node("n1").call("cancel", it -> sagas.start("k1", 1).toCompletableFuture().cancel(false));
      assertThat(call(sim.runFor(ofSeconds(5)), it -> sagas.find("k1")))
          .isEqualTo(Optional.empty());
      assertThat(call(sim, it -> sagas.find(null))).isInstanceOf(RejectedException.class);
    }
  }

  @Test
  void outcomeIsKeptForItsTtlAcrossSnapshots() {
    try (var sim = start("shards = 1, max-finished = 1, snapshot-every = 10, finished-ttl = 2h")) {
      post = (call, data) -> failedStage(new RejectedException("no address"));
      run(sim, 0);
      post = (call, data) -> completedStage(data);
      sim.runFor(ofMinutes(110));
      IntStream.range(1, 9).forEach(i -> run(sim, i));
      restart(sim);
      assertThat(run(sim, 0)).isEqualTo(SagaStatus.COMPENSATED);
      assertThat(call(sim, it -> sagas.find("k0"))).asString().contains("no address");
      run(sim, 9); // A restarted shard counts from its first step.
      run(sim.runFor(ofMinutes(11)), 10);
      assertThat(call(sim, it -> sagas.find("k0"))).isEqualTo(Optional.empty());
    }
  }

  @Test
  void poisonSagasAtMostDoubleTheMedianLatencyOfTheOthers() {
    post =
        (call, data) ->
            switch (data % 33) {
              case 0 -> new CompletableFuture<>();
              case 11 -> throw new StackOverflowError();
              case 22 -> null;
              default -> completedStage(data);
            };
    Duration alone = medianLatency(false);
    Duration poisoned = medianLatency(true);
    System.out.printf("Median latency: %s alone, %s with poison sagas%n", alone, poisoned);
    assertThat(poisoned).isLessThanOrEqualTo(alone.multipliedBy(2));
  }

  /** Starts 10,000 good sagas, and 1,000 poison ones if asked to, at about 500 a second. */
  private Duration medianLatency(boolean withPoison) {
    var latencies = new ArrayList<Duration>();
    var random = new SplittableRandom(1);
    try (var sim = start("")) {
      for (int i = 0; i < 11_000; i++) {
        int data = i;
        Duration began = sim.time();
        if (withPoison || i % 11 != 0) {
          sim.node("n1")
              .call(
                  "run",
                  it ->
                      sagas
                          .run("k" + data, data, ofMinutes(1))
                          .thenRun(() -> latencies.add(sim.time().minus(began))));
        }
        sim.runFor(ofNanos(random.nextInt(4_000_000)));
      }
      sim.eventually(ofSeconds(1), "the good sagas finish", () -> latencies.size() == 10_000);
    }
    return latencies.stream().sorted().toList().get(5_000);
  }
}
