package com.example;

import static dev.troupe.transactions.saga.SagaStatus.COMPENSATED;
import static dev.troupe.transactions.saga.SagaStatus.COMPLETED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.network.Latency;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.saga.StepStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call succeeds while its shard has moved, cannot reach it, or runs nowhere. */
@Tag("slow")
@Tag("sweep")
class UncollectedOutcomesTest {
  private static final int ORDERS = 12;
  private static final RetryPolicy ONCE = RetryPolicy.DEFAULT.withMaxAttempts(1);
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      troupe.cluster-journal.nodes = [n1, n2, n3]
      """;
  private static final String IMPATIENT =
      "troupe { calls.abandon-after = 2s, saga.call-timeout = 2s }";

  /** The idempotency keys of all calls. */
  private final List<String> calls = new ArrayList<>();

  private final Map<String, Sagas<Integer>> orders = new TreeMap<>();
  private Function<Transactions, Sagas<Integer>> definition =
      it -> it.sagas(Integer.class, order(1).build());
  private Set<String> orchestrators = Set.of("n1", "n3");
  private Set<String> serviceNodes = Set.of("n1");
  private String caller = "";
  private boolean chargesFail;
  private boolean refundsFail;
  private Supplier<Duration> failureTime = () -> Duration.ZERO;
  private String client = "n3";
  private Simulation sim;

  @AfterEach
  void close() {
    sim.close();
  }

  private static SagaDefinition.Builder order(int version) {
    return SagaDefinition.named("order", version)
        .step(Step.of("cards", "charge").undoneBy("refund"));
  }

  private String call(String key, int seconds) {
    calls.add(key);
    await(ofSeconds(seconds));
    return key;
  }

  /** Blocks like a client that ignores interrupts. */
  private void await(Duration time) {
    var reply = new CompletableFuture<String>();
    sim.after(time, () -> reply.complete("reply"));
    reply.join();
  }

  private SagaService<Integer> cards(String node) {
    return SagaService.blocking(
        (it, seconds) -> {
          caller = node;
          boolean isRefund = it.action().equals("refund");
          if (isRefund ? refundsFail : chargesFail) {
            await(failureTime.get());
            throw new IOException("503");
          }
          call(it.idempotencyKey(), it.action().equals("charge") ? seconds : 0);
        });
  }

  /** An order's data is the duration of its slow call, in seconds. */
  private void start(String settings, int seconds) {
    sim =
        Simulation.seeded(1)
            .config(SETTINGS + settings)
            .allowFailure(JournalFailureException.class)
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          var transactions = Transactions.get(context.getSystem());
                          if (serviceNodes.contains(node.id().name())) {
                            transactions.service("cards", Integer.class, cards(node.id().name()));
                          }
                          if (orchestrators.contains(node.id().name())) {
                            orders.put(node.id().name(), definition.apply(transactions));
                          }
                          return Behaviors.empty();
                        }))
            .start();
    sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
    IntStream.range(0, ORDERS).forEach(i -> ask(it -> it.start("" + i, seconds)));
    sim.runFor(ofSeconds(1));
  }

  private <R> R ask(Function<Sagas<Integer>, CompletionStage<R>> request) {
    var reply = new CompletableFuture<CompletableFuture<R>>();
    sim.node(client)
        .call("ask", it -> reply.complete(request.apply(orders.get(client)).toCompletableFuture()));
    sim.eventually(ofSeconds(70), "a reply", () -> reply.isDone() && reply.join().isDone());
    return reply.join().join();
  }

  private List<Saga.Standing> sagas() {
    return IntStream.range(0, ORDERS)
        .mapToObj(i -> ask(it -> it.find("" + i)).orElseThrow())
        .toList();
  }

  private void restart(String node, Duration downtime) {
    sim.node(node).stop();
    sim.eventually(ofMinutes(1), "the exit", () -> !sim.node(node).isUp());
    sim.runFor(downtime).node(node).restart();
    sim.runFor(ofSeconds(20));
  }

  private void addOrchestrator() {
    sim.node("n2").call("define", it -> orders.put("n2", definition.apply(Transactions.get(it))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartOfTheOnlyNodeOfAServiceRepeatsNoCall(boolean runsSagasToo) {
    orchestrators = runsSagasToo ? Set.of("n1", "n2", "n3") : Set.of("n2", "n3");
    start("", 5);

    restart("n1", Duration.ZERO);

    assertThat(sagas()).map(Saga.Standing::status).containsOnly(COMPLETED);
    assertThat(calls).hasSize(ORDERS);
  }

  @Test
  void serviceKeepsItsOutcomesWhileNoNodeRunsTheSagas() {
    orchestrators = Set.of("n3");
    start("", 5);

    restart("n3", ofSeconds(45));

    assertThat(sagas()).map(Saga.Standing::status).containsOnly(COMPLETED);
    assertThat(calls).hasSize(ORDERS);
  }

  @Test
  void shardThatHasMovedWaitsForAPausedMember() {
    var results = new ArrayList<Optional<String>>();
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step("charge", String.class, it -> call(it.idempotencyKey(), it.data()))
        .compensatedBy((it, paid) -> results.add(paid));
    definition = it -> it.sagas(flow);
    client = "n1";
    start("", 35);
    IntStream.range(0, ORDERS).forEach(i -> ask(it -> it.cancel("" + i, "test")));
    sim.node("n3").stop();

    sim.runFor(ofSeconds(8)).node("n3").pause();
    addOrchestrator();
    sim.runFor(ofSeconds(8)).node("n3").resume();
    sim.runFor(ofSeconds(40));

    assertThat(calls).hasSize(ORDERS);
    assertThat(results).hasSize(ORDERS).allMatch(Optional::isPresent);
  }

  @Test
  void secondNodeOfAServiceWaitsForTheFirstThatPausesInItsShutdown() {
    serviceNodes = Set.of("n1", "n2");
    orchestrators = Set.of("n3");
    start("", 25);
    var first = sim.node(caller);
    first.stop();
    sim.runFor(ofMillis(200));

    first.pause();
    sim.runFor(ofSeconds(10));
    first.resume();
    sim.runFor(ofSeconds(30));

    assertThat(sagas()).map(Saga.Standing::status).containsOnly(COMPLETED);
    assertThat(calls).hasSize(ORDERS);
  }

  @Test
  void overdueSagaThatMovesIsNotParkedIfItsRefundFollowsItsCharge() {
    orchestrators = Set.of("n2", "n3");
    definition = it -> it.sagas(Integer.class, order(1).deadline(ofSeconds(2)).build());
    start("", 20);

    sim.runFor(ofSeconds(5)).node("n2").stop();
    sim.runFor(ofSeconds(40));

    assertThat(sagas()).map(Saga.Standing::status).containsOnly(COMPENSATED);
    assertThat(calls).hasSize(2 * ORDERS);
  }

  @Test
  void refundThatFollowsItsChargeKeepsItsRetries() {
    orchestrators = Set.of("n3");
    refundsFail = true;
    startOverdue(15);

    sim.runFor(ofSeconds(45));
    refundsFail = false;
    sim.runFor(ofSeconds(65));

    assertAllRefunded();
  }

  @Test
  void refundKeepsItsRetriesIfTheNodeOfTheChargeRestarts() {
    orchestrators = Set.of("n3");
    refundsFail = true;
    startOverdue(15);

    sim.runFor(ofSeconds(7));
    restart("n1", Duration.ZERO);
    refundsFail = false;
    sim.runFor(ofSeconds(65));

    assertThat(calls).filteredOn(it -> it.endsWith("/refund")).hasSize(ORDERS);
    assertThat(sagas()).allMatch(it -> it.note().contains("its compensation, which succeeded"));
  }

  /** The refund has one attempt, with a long timeout. */
  private void startOverdueWithOneRefund() {
    orchestrators = Set.of("n3");
    var step = Step.of("cards", "charge").undoneBy("refund", Known::facts, ONCE, ofMinutes(2));
    var order = SagaDefinition.named("order", 1).step(step).deadline(ofSeconds(2)).build();
    definition = it -> it.sagas(Integer.class, order);
    start("", 15);
  }

  @Test
  void refundThatReachesAStoppedServiceIsResentPromptlyToTheNext() {
    serviceNodes = Set.of("n1", "n2");
    startOverdueWithOneRefund();
    var first = sim.node(caller);

    // The shards learn only after a resend that the service has stopped.
    sim.runFor(ofSeconds(3)).network().hold(first.id(), sim.node("n3").id());
    first.stop();
    sim.runFor(ofMillis(2200)).network().release(first.id(), sim.node("n3").id());
    sim.runFor(ofSeconds(30));

    assertThat(calls).filteredOn(it -> it.endsWith("/refund")).hasSize(ORDERS);
  }

  @Test
  void requestThatNeverReachedItsServiceUsesNoAttempt() {
    orchestrators = Set.of("n3");
    var step = Step.of("cards", "charge").retried(ONCE, ofSeconds(1));
    var order = SagaDefinition.named("order", 1).pivot(step).build();
    definition = it -> it.sagas(Integer.class, order);
    start("", 0);

    sim.node("n1").crash();
    ask(it -> it.start("later", 0));
    sim.runFor(ofSeconds(40)).node("n1").restart();
    sim.runFor(ofSeconds(30));

    assertThat(ask(it -> it.find("later")).orElseThrow().status()).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void compensationOfAServiceOnAnotherNodeInheritsThePolicyOfItsStep(boolean stops) {
    orchestrators = Set.of("n3");
    failureTime = () -> ofSeconds(5);
    refundsFail = true;
    var step = Step.of("cards", "charge").retried(ONCE, ofSeconds(30)).undoneBy("refund");
    var order = SagaDefinition.named("order", 1).step(step).deadline(ofSeconds(2)).build();
    definition = it -> it.sagas(Integer.class, order);
    start("", 5);
    sim.runFor(ofSeconds(7));
    if (stops) {
      sim.node("n1").stop();
    }
    sim.runFor(ofSeconds(10));

    assertThat(sagas()).allMatch(it -> it.note().contains("no answer to attempt 1, the last"));
  }

  @Test
  void failureThatArrivesWhileTheShardWritesIsRetriedPromptly() {
    orchestrators = Set.of("n3");
    var step = Step.of("cards", "charge").retried(RetryPolicy.DEFAULT, ofMinutes(5));
    var order = SagaDefinition.named("order", 1).pivot(step).build();
    definition = it -> it.sagas(Integer.class, order);
    start("troupe.saga.shards = 1", 0);
    var healthy = sim.node("n1").disk().settings();
    chargesFail = true;

    sim.node("n1").pause();
    ask(it -> it.start("failing", 0));
    sim.nodes().forEach(it -> it.disk().settings(healthy.withForce(Latency.fixed(ofSeconds(3)))));
    sim.node("n3").call("write", it -> orders.get("n3").start("next", 0));
    sim.runFor(ofMillis(100)).nodes().forEach(it -> it.disk().settings(healthy));
    sim.node("n1").resume();
    sim.runFor(ofSeconds(1));
    chargesFail = false;
    sim.runFor(ofSeconds(20));

    assertThat(ask(it -> it.find("failing")).orElseThrow().status()).isEqualTo(COMPLETED);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7, 10})
  void everySagaKeepsATimerThroughStalledWritesAndACrashOfItsFailingService(int crashSeconds) {
    orchestrators = Set.of("n3");
    chargesFail = true;
    var random = new Random(crashSeconds);
    failureTime = () -> ofMillis(random.nextInt(3000));
    start("troupe.saga.shards = 1", 0);
    IntStream.range(ORDERS, 60).forEach(i -> ask(it -> it.start("" + i, 0)));
    var healthy = sim.node("n1").disk().settings();

    var slow = healthy.withForce(Latency.fixed(ofMillis(2200)));
    sim.nodes().forEach(it -> it.disk().settings(slow));
    sim.runFor(ofSeconds(crashSeconds)).node("n1").crash();
    sim.runFor(ofSeconds(15 - crashSeconds)).nodes().forEach(it -> it.disk().settings(healthy));
    chargesFail = false;
    sim.runFor(ofSeconds(20)).node("n1").restart();
    sim.runFor(ofSeconds(60));

    assertThat(Set.copyOf(calls)).hasSize(60);
  }

  @ParameterizedTest
  @ValueSource(ints = {2500, 2700, 2800})
  void resendThatCrossesAFailureDoesNotEndTheBackoff(int failureMillis) {
    orchestrators = Set.of("n3");
    var step = Step.of("cards", "charge").retried(ONCE.withMaxAttempts(3), ofMinutes(1));
    var order = SagaDefinition.named("order", 1).pivot(step).build();
    definition = it -> it.sagas(Integer.class, order);
    // These slow failures would lower the default limit, and the retries would wait for permits.
    start("troupe.saga { shards = 1, concurrency = 64 }", 0);
    var slow = sim.node("n1").disk().settings().withForce(Latency.fixed(ofMillis(300)));
    sim.nodes().forEach(it -> it.disk().settings(slow));
    chargesFail = true;
    failureTime = () -> ofMillis(failureMillis);

    for (int i = 0; i < 300; i++) {
      String key = "failing-" + i;
      sim.runFor(ofMillis(100)).node("n3").call("start", it -> orders.get("n3").start(key, 0));
    }

    for (int i = 0; i < 30; i++) {
      String key = "failing-" + i;
      assertThat(ask(it -> it.find(key)).orElseThrow().status()).isEqualTo(SagaStatus.PARKED);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 75})
  void refundThatAwaitsItsServiceRunsWhenThatReturns(int downtimeSeconds) {
    startOverdueWithOneRefund();
    sim.runFor(ofSeconds(3));
    restart("n1", ofSeconds(downtimeSeconds));

    assertThat(calls).filteredOn(it -> it.endsWith("/refund")).hasSize(ORDERS);
  }

  @Test
  void overdueSagaThatMovesToItsServiceIsNotParked() {
    client = "n1";
    startOverdue(20);

    sim.runFor(ofSeconds(7)).node("n3").stop();
    sim.runFor(ofSeconds(45));

    assertAllRefunded();
  }

  @Test
  void overdueSagaIsNotParkedWhileItsRefundAwaitsACrashedNode() {
    orchestrators = Set.of("n3");
    serviceNodes = Set.of("n1", "n2");
    startOverdue(8);

    sim.node(caller.equals("n1") ? "n2" : "n1").crash();
    sim.runFor(ofSeconds(70));

    assertAllRefunded();
  }

  private void startOverdue(int seconds) {
    definition = it -> it.sagas(Integer.class, order(1).deadline(ofSeconds(5)).build());
    start("", seconds);
  }

  private void assertAllRefunded() {
    assertThat(sagas()).map(Saga.Standing::status).containsOnly(COMPENSATED);
    assertThat(calls).hasSize(2 * ORDERS);
  }

  @Test
  void crashOfANodeWithoutTheServiceDelaysNoCall() {
    orchestrators = Set.of("n3");
    start("", 0);

    sim.node("n2").crash();
    sim.runFor(ofSeconds(8));

    assertThat(ask(it -> it.run("later", 0, ofSeconds(5))).status()).isEqualTo(COMPLETED);
  }

  @Test
  void sagaThatIsDroppedDuringACallReportsItsSuccess() {
    var both =
        SagaDefinition.named("order", 1)
            .together(
                Step.of("cards", "charge").undoneBy("refund"),
                Step.of("missing", "reserve").undoneBy("release"))
            .build();
    definition = it -> it.sagas(Integer.class, both);
    serviceNodes = orchestrators;
    start("", 20);
    sim.runFor(ofSeconds(7));

    IntStream.range(0, ORDERS).forEach(i -> ask(it -> it.deadLetterQueue().drop("" + i)));
    sim.runFor(ofSeconds(30));

    assertThat(sagas()).allMatch(it -> it.note().contains("'charge' has succeeded"));
  }

  @Test
  void successAfterItsVersionWasRemovedBecomesADeadLetter() {
    orchestrators = Set.of("n3");
    definition = it -> it.sagas(Integer.class, order(1).deadline(ofSeconds(1)).build());
    start(IMPATIENT, 50);
    sim.runFor(ofSeconds(10));
    assertThat(sagas()).map(Saga.Standing::status).containsOnly(COMPENSATED);
    var renamed = SagaDefinition.named("order", 2).pivot(Step.of("cards", "pay")).build();
    definition = it -> it.sagas(Integer.class, renamed);

    restart("n3", ofSeconds(25));

    List<DeadLetters.Entry> entries = ask(it -> it.deadLetterQueue().list(100));
    assertThat(entries).hasSize(ORDERS).allMatch(it -> it.reason().contains("'charge' has succ"));
    boolean isDropped = ask(it -> it.deadLetterQueue().drop(entries.getFirst().id()));
    assertThat(isDropped).isTrue();
  }

  @Test
  void abandonedRefundIsRecordedAfterItsShardHasMoved() {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step("charge", it -> {})
        .compensatedBy((it, none) -> call(it.idempotencyKey(), it.data()))
        .retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofSeconds(2));
    flow.check("approved", it -> false);
    definition = it -> it.sagas(flow);
    start(IMPATIENT, 30);
    sim.runFor(ofSeconds(8));

    addOrchestrator();
    sim.runFor(ofSeconds(30));

    assertThat(sagas())
        .map(it -> it.steps().getFirst().status())
        .containsOnly(StepStatus.COMPENSATED);
  }
}
