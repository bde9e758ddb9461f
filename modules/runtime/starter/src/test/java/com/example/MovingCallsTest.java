package com.example;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaService;
import dev.troupe.transactions.typedsaga.Sagas;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shards of sagas move while their calls are open. */
@Tag("slow")
@Tag("sweep")
class MovingCallsTest {
  private static final int WAVE = 30;
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1, n2, n3]
      troupe.cluster-journal.nodes = [n1, n2, n3]
      """;

  private final List<String> charges = new ArrayList<>();
  private final List<Optional<String>> refunds = new ArrayList<>();

  /** An order's data is the duration of its charge, in seconds. */
  private Sagas<Integer> orders(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step(
            "charge",
            String.class,
            it -> {
              charges.add(it.idempotencyKey());
              Thread.sleep(ofSeconds(it.data()));
              return "payment";
            })
        .compensatedBy((it, payment) -> refunds.add(payment));
    return Transactions.get(system).sagas(flow);
  }

  private List<SagaStatus> place(Simulation sim, String prefix, int seconds) {
    var outcomes = new ArrayList<SagaStatus>();
    for (int i = 0; i < WAVE; i++) {
      String key = prefix + i;
      sim.node("n3")
          .call(
              "order",
              it ->
                  orders(it)
                      .run(key, seconds, ofMinutes(5))
                      .thenAccept(saga -> outcomes.add(saga.status())));
    }
    sim.runFor(ofSeconds(1));
    return outcomes;
  }

  @SimulationTest(seeds = 2)
  void restartRepeatsNoCallAndHoldsUpNoOtherSaga(long seed) {
    charges.clear();
    refunds.clear();
    try (var sim =
        Simulation.seeded(seed)
            .config(SETTINGS)
            .nodes(
                3,
                node ->
                    Behaviors.setup(
                        context -> {
                          orders(context.getSystem());
                          return Behaviors.empty();
                        }))
            .start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      var node = sim.runFor(ofSeconds(10)).node(seed % 2 == 0 ? "n1" : "n2");

      var duringShutdown = place(sim, "a", 35);
      node.stop();
      var quick = place(sim, "b", 0);
      sim.eventually(ofSeconds(6), "other orders finish", () -> quick.size() == WAVE);
      sim.eventually(ofMinutes(1), "the node exits", () -> !node.isUp());
      assertThat(duringShutdown).hasSize(WAVE).containsOnly(SagaStatus.COMPLETED);

      var duringRebalancing = place(sim, "c", 60);
      for (int i = 0; i < WAVE; i++) {
        String key = "c" + i;
        sim.node("n3").call("cancel", it -> orders(it).cancel(key, "test"));
      }
      node.restart();
      sim.eventually(ofSeconds(65), "all are refunded", () -> duringRebalancing.size() == WAVE);
      assertThat(charges).hasSize(3 * WAVE).doesNotHaveDuplicates();
      assertThat(refunds).hasSize(WAVE).containsOnly(Optional.of("payment"));
    }
  }

  /** Pekko's issue 578. The partition ends just as the split brain resolver decides. */
  @ParameterizedTest
  @ValueSource(ints = {23_300, 23_600, 23_900})
  void downedNodeThatAwaitsItsCallsDownsNoOtherNode(int millisOfPartition) {
    try (var sim =
        Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      sim.nodes().forEach(node -> node.call("define", this::orders));
      place(sim.runFor(ofSeconds(10)), "a", 90);
      var majority = List.of(sim.node("n1"), sim.node("n2"));
      var cut =
          sim.network()
              .partition(
                  majority.stream().map(SimulatedNode::id).toList(), List.of(sim.node("n3").id()));
      sim.always("the majority stays up", () -> majority.stream().allMatch(SimulatedNode::isUp));
      sim.runFor(ofMillis(millisOfPartition));
      cut.heal();
      sim.runFor(ofSeconds(30));
    }
  }

  @Test
  void stepCanTakeALockWhileItsNodeDrains() {
    try (var sim =
        Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      sim.node("n3")
          .call(
              "define",
              system -> {
                var flow = new SagaFlow<>("order", 1, Integer.class);
                flow.step(
                        "charge",
                        it -> {
                          Thread.sleep(ofSeconds(it.data()));
                          CoordinationService.get(system)
                              .callWithLock(
                                  it.stepId(), ofSeconds(9), lock -> charges.add(it.stepId()))
                              .toCompletableFuture()
                              .get();
                        })
                    .asPivot();
                Transactions.get(system).sagas(flow);
              });
      place(sim.runFor(ofSeconds(10)), "a", 10);
      sim.node("n3").stop();
      sim.eventually(ofSeconds(30), "the node exits", () -> !sim.node("n3").isUp());
      assertThat(charges).hasSize(WAVE);
    }
  }

  @Test
  void serviceOnOtherNodesIsCalledOnceWhileTheyStop() {
    var once =
        Step.of("cards", "charge").retried(RetryPolicy.DEFAULT.withMaxAttempts(1), ofSeconds(2));
    var order = SagaDefinition.named("order", 1).pivot(once).build();
    SagaService<Integer> cards =
        SagaService.blocking(
            (call, seconds) -> {
              charges.add(call.idempotencyKey());
              Thread.sleep(ofSeconds(seconds));
            });
    assertThat(outcomesWhileTheServiceMoves(order, cards)).containsOnly(SagaStatus.COMPLETED);
    assertThat(charges).hasSize(WAVE).allMatch(it -> it.endsWith("/charge/charge"));
  }

  @Test
  void slowRefusalOfAPivotOnAnotherNodeIsNotInDoubt() {
    var order = SagaDefinition.named("order", 1).pivot(Step.of("cards", "charge")).build();
    SagaService<Integer> cards = SagaService.blocking((call, seconds) -> decline(seconds));
    assertThat(outcomesWhileTheServiceMoves(order, cards)).containsOnly(SagaStatus.COMPENSATED);
  }

  /** Some calls are open, and the others wait for a permit. None has an unknown outcome. */
  @Test
  void pivotsThatAreRefusedDuringAShutdownParkNoSaga() {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step("charge", it -> decline(it.data())).withConcurrency(3).asPivot();
    assertAllAreCompensatedDespiteAShutdown(flow);
  }

  @Test
  void chargesThatAreDeclinedDuringAShutdownAreNotRefunded() {
    var refunds = new ArrayList<String>();
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step("charge", it -> decline(it.data()))
        .withConcurrency(3)
        .compensatedBy((it, result) -> refunds.add(it.idempotencyKey()));
    assertAllAreCompensatedDespiteAShutdown(flow);
    assertThat(refunds).isEmpty();
  }

  private void assertAllAreCompensatedDespiteAShutdown(SagaFlow<Integer> flow) {
    try (var sim =
        Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      sim.nodes().forEach(node -> node.call("define", it -> Transactions.get(it).sagas(flow)));
      var outcomes = place(sim.runFor(ofSeconds(30)), "a", 10);
      sim.node("n2").stop();
      sim.eventually(ofMinutes(3), "all finish", () -> outcomes.size() == WAVE);
      assertThat(outcomes).containsOnly(SagaStatus.COMPENSATED);
    }
  }

  @Test
  void stepCannotBeSettledWhileAnotherNodeStillCallsIt() {
    var order = SagaDefinition.named("order", 1).pivot(Step.of("cards", "charge")).build();
    SagaService<Integer> cards = SagaService.blocking((call, seconds) -> decline(seconds));
    try (var sim =
        Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      sim.node("n1")
          .call("serve", it -> Transactions.get(it).service("cards", Integer.class, cards));
      sim.node("n3").call("define", it -> Transactions.get(it).sagas(Integer.class, order));
      place(sim.runFor(ofSeconds(10)), "a", 30);
      sim.runFor(ofSeconds(5)).node("n3").call("stop", it -> orders(it).stop("a0", "slow"));
      var replies = new ArrayList<String>();
      for (int i = 0; i < 2; i++) {
        sim.runFor(ofSeconds(15))
            .node("n3")
            .call(
                "settle",
                it ->
                    orders(it)
                        .settleAsUndone("a0", "charge", "not at the provider")
                        .handle(
                            (done, failure) ->
                                replies.add("" + (failure == null ? done : failure))));
      }
      sim.runFor(ofSeconds(5));

      assertThat(replies.getFirst()).contains("has an open attempt of 'charge'");
      assertThat(replies.getLast()).isEqualTo("Done");
    }
  }

  private static void decline(int seconds) throws InterruptedException {
    Thread.sleep(ofSeconds(seconds));
    throw new RejectedException("declined");
  }

  private List<SagaStatus> outcomesWhileTheServiceMoves(
      SagaDefinition order, SagaService<Integer> cards) {
    try (var sim =
        Simulation.seeded(1).config(SETTINGS).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      sim.node("n1")
          .call("serve", it -> Transactions.get(it).service("cards", Integer.class, cards));
      sim.node("n3").call("define", it -> Transactions.get(it).sagas(Integer.class, order));
      var outcomes = place(sim.runFor(ofSeconds(10)), "a", 30);
      sim.node("n2")
          .call("serve", it -> Transactions.get(it).service("cards", Integer.class, cards));
      sim.runFor(ofSeconds(5)).node("n1").stop();
      sim.eventually(ofSeconds(30), "all finish", () -> outcomes.size() == WAVE);
      return outcomes;
    }
  }

  @Test
  void refundAfterADeadlineAwaitsTheChargeOnALeavingNode() {
    var order =
        SagaDefinition.named("order", 1)
            .deadline(ofSeconds(10))
            .step(Step.of("cards", "charge").undoneBy("refund"))
            .build();
    SagaService<Integer> cards =
        SagaService.blocking(
            (call, seconds) -> {
              if (call.action().equals("charge")) {
                Thread.sleep(ofSeconds(seconds));
                charges.add(call.stepId());
              } else {
                refunds.add(Optional.of(call.stepId()).filter(charges::remove));
              }
            });
    assertThat(outcomesWhileTheServiceMoves(order, cards)).containsOnly(SagaStatus.COMPENSATED);
    assertThat(refunds).hasSize(WAVE).allMatch(Optional::isPresent);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void abandonedChargeOnAnotherNodeParksItsCompensatedSaga(boolean isDuringRestarts) {
    var order =
        SagaDefinition.named("order", 1)
            .deadline(ofSeconds(1))
            .step(Step.of("cards", "charge").undoneBy("refund"))
            .build();
    SagaService<Integer> cards =
        SagaService.blocking(
            (call, seconds) ->
                Thread.sleep(ofSeconds(call.action().equals("charge") ? seconds : 0)));
    String impatient = SETTINGS + "troupe { calls.abandon-after = 2s, saga.call-timeout = 2s }";
    try (var sim =
        Simulation.seeded(1).config(impatient).nodes(3, node -> Behaviors.empty()).start()) {
      sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
      sim.node("n1")
          .call("serve", it -> Transactions.get(it).service("cards", Integer.class, cards));
      sim.node("n3").call("define", it -> Transactions.get(it).sagas(Integer.class, order));
      var outcomes = place(sim.runFor(ofSeconds(10)), "a", 20);
      sim.runFor(ofSeconds(12));
      assertThat(outcomes).hasSize(WAVE).containsOnly(SagaStatus.COMPENSATED);
      if (isDuringRestarts) { // The charges succeed while no node runs their sagas.
        sim.node("n3").stop();
        sim.runFor(ofSeconds(13)).node("n1").stop();
        sim.runFor(ofSeconds(25)).node("n3").restart();
        sim.runFor(ofSeconds(1))
            .node("n3")
            .call("define", it -> Transactions.get(it).sagas(Integer.class, order));
      }
      sim.runFor(ofSeconds(13));
      sim.node("n3")
          .call(
              "list",
              it ->
                  orders(it)
                      .deadLetterQueue()
                      .list(WAVE)
                      .thenAccept(all -> all.forEach(one -> charges.add(one.id()))));
      sim.eventually(ofSeconds(5), "all are parked", () -> charges.size() == WAVE);
    }
  }
}
