package dev.troupe.transactions.typedsaga;

import static dev.troupe.transactions.typedsaga.SagasTest.call;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.internal.JournalFailureException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sagas and participants that are spread over nodes, and passivated. */
@Tag("slow")
@Tag("sweep")
class PartitionsTest {
  private static final Signal<Boolean> GO = new Signal<>("go", Boolean.class);
  private static final String TINY =
      "troupe.saga { shards = 2, max-resident-sagas = 4, max-resident-keys = 2, snapshot-every = 50 }\n";
  private static final String CLUSTER =
      """
      pekko.actor.provider = cluster
      pekko.persistence.journal.plugin = troupe.cluster-journal
      pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
      troupe.voters = [n1, n2, n3]
      troupe.cluster-journal.nodes = [node-n1, node-n2, node-n3]
      """;

  private final Map<String, Integer> sagasByNode = new TreeMap<>();
  private final Map<String, Integer> keysByNode = new TreeMap<>();
  private Step take = Step.of("stock", "take").undoneBy("return");

  private SagaParticipant<Integer, Integer> stock(ActorSystem<?> system) {
    return Transactions.get(system)
        .participant("stock", Integer.class, Integer.class)
        .statePer(it -> "item-" + it % 100, 0)
        .action(
            "take",
            (taken, any) -> {
              count(keysByNode, system);
              return taken + 1;
            })
        .compensation("return", (taken, any) -> taken - 1)
        .start();
  }

  private Sagas<Integer> sagas(ActorSystem<?> system) {
    var flow = new SagaFlow<>("order", 1, Integer.class);
    flow.step(take);
    flow.check("count", it -> count(sagasByNode, system) > 0);
    flow.await(GO, ofDays(30));
    return Transactions.get(system).sagas(flow);
  }

  private static int count(Map<String, Integer> byNode, ActorSystem<?> system) {
    return byNode.merge(Troupe.get(system).node().id().name(), 1, Integer::sum);
  }

  private Simulation start(long seed, int nodes, String settings) {
    return Simulation.seeded(seed)
        .config(settings)
        .allowFailure(JournalFailureException.class)
        .nodes(
            nodes,
            node ->
                Behaviors.setup(
                    context -> {
                      stock(context.getSystem());
                      sagas(context.getSystem());
                      return Behaviors.empty();
                    }))
        .start()
        .runFor(ofSeconds(30));
  }

  private void startSaga(Simulation sim, int number) {
    assertThat(call(sim, it -> sagas(it).start("k" + number, number))).isEqualTo(Done.done());
  }

  private Saga.Page list(Simulation sim, Optional<RequestKey> after) {
    return (Saga.Page)
        call(
            sim,
            it ->
                Asks.get(it)
                    .<Saga.Command, Saga.Page>ask(
                        sagas(it).orchestrator(),
                        replyTo -> new Saga.ListSagas(Optional.empty(), after, 37, replyTo),
                        ofSeconds(9)));
  }

  private Object taken(Simulation sim, int item) {
    return call(sim, it -> stock(it).state("item-" + item));
  }

  @Test
  void noneOfFiveNodesRunsMoreThanThirtyPercentAndOneWrongClockEndsNoWait() {
    try (var sim = start(1, 5, CLUSTER)) {
      IntStream.range(0, 500).forEach(it -> startSaga(sim, it));
      sim.runFor(ofSeconds(1));
      assertThat(sagasByNode.values()).hasSize(5).allMatch(it -> it <= 150);
      assertThat(keysByNode.values()).hasSize(5).allMatch(it -> it <= 150);

      sim.node("n4").stop();
      sim.eventually(ofMinutes(1), "an exit", () -> !sim.node("n4").isUp());
      sim.node("n4").clocks().jump(ofDays(365));
      sim.node("n4").restart();
      sagasByNode.clear();
      sim.runFor(ofSeconds(30));
      IntStream.range(500, 550).forEach(it -> startSaga(sim, it));
      assertThat(sagasByNode).containsKey("n4");
      assertThat(list(sim, Optional.empty()).counts()).isEqualTo(Map.of(SagaStatus.RUNNING, 550L));
    }
  }

  @SimulationTest(seeds = 2)
  void passivatedSagasAreListedSignalledAndWokenOnceAcrossCrashes(long seed) {
    var random = new Random(seed);
    var order = new ArrayList<>(IntStream.range(0, 400).boxed().toList());
    try (var sim = start(seed, 1, TINY + "troupe.saga.max-running = 60")) {
      Consumer<IntConsumer> forAll =
          action -> {
            Collections.shuffle(order, random);
            for (int number : order) {
              action.accept(number);
              sim.runFor(ofMillis(random.nextInt(12)));
              if (random.nextInt(100) == 0) {
                SagaFlowTest.restartAfter(sim, ofSeconds(1));
              }
            }
          };
      forAll.accept(it -> startSaga(sim, it));
      var listed = new ArrayList<>(list(sim.runFor(ofMinutes(40)), Optional.empty()).sagas());
      for (int page = 0; page < 11; page++) {
        listed.addAll(list(sim, Optional.of(listed.getLast().id())).sagas());
      }
      assertThat(listed.stream().map(it -> it.id().client()))
          .hasSize(400)
          .doesNotHaveDuplicates()
          .isSorted();

      forAll.accept(
          number -> {
            if (number < 100) {
              assertThat(call(sim, it -> sagas(it).signal("k" + number, GO, true)))
                  .isEqualTo(Signal.Delivery.ACCEPTED);
            } else if (number < 200) {
              startSaga(sim, number);
            }
          });
      SagaFlowTest.restartAfter(sim, ofDays(30).minusHours(1));
      assertThat(list(sim, Optional.empty()).counts())
          .isEqualTo(Map.of(SagaStatus.RUNNING, 300L, SagaStatus.COMPLETED, 100L));
      assertThat(list(sim.runFor(ofMinutes(30)), Optional.empty()).counts())
          .isEqualTo(Map.of(SagaStatus.COMPENSATED, 300L, SagaStatus.COMPLETED, 100L));
      assertThat(IntStream.range(0, 100).mapToObj(it -> taken(sim, it))).containsOnly(1);
    }
  }

  @Test
  void partitionsInheritStatesAndOutcomesWhenTheFeatureLevelRises() {
    try (var sim = start(1, 1, TINY + "troupe.replicated-log.max-feature-level = 2")) {
      IntStream.range(0, 20).forEach(it -> startSaga(sim, it));
      call(sim, it -> stock(it).perform("once", "take", 1));
      sim.runFor(ofSeconds(1)).node("n1").configure("troupe.replicated-log.max-feature-level = 3");
      SagaFlowTest.restartAfter(sim, ofSeconds(1));
      call(sim, it -> stock(it).perform("once", "take", 1));
      call(sim, it -> sagas(it).cancel("k2", "test"));
      SagaFlowTest.restartAfter(sim.runFor(ofSeconds(1)), ofSeconds(1));
      assertThat(IntStream.range(0, 3).mapToObj(it -> taken(sim, it))).containsExactly(1, 2, 0);
    }
  }

  @Test
  void requestsThatBelongTogetherMeetAlthoughTheirDataHasOtherKeys() {
    take = take.undoneBy("return", known -> Facts.of(Sagas.DATA, 2));
    try (var sim = start(1, 1, TINY)) {
      startSaga(sim, 1);
      call(sim, it -> sagas(it).cancel("k1", "test"));
      call(sim, it -> stock(it).perform("once", "take", 3));
      call(sim.runFor(ofSeconds(1)), it -> stock(it).perform("once", "take", 4));
      assertThat(IntStream.range(1, 5).mapToObj(it -> taken(sim, it))).containsExactly(1, -1, 1, 0);
    }
  }

  private static SagaParticipant<Integer, String> notes(ActorSystem<?> system, String text) {
    return Transactions.get(system)
        .participant("notes", Integer.class, String.class)
        .statePer(it -> "note-" + it, "")
        .action("add", (note, any) -> note + text)
        .start();
  }

  @Test
  void concurrentChangesOfLargePassivatedStatesApplyOnce() {
    String text = "x".repeat(20_000) + "\u20ac\ud83d\ude00";
    try (var sim = start(1, 1, TINY)) {
      for (int round = 0; round < 3; round++) {
        sim.node("n1")
            .call(
                "burst",
                it ->
                    IntStream.range(0, 240)
                        .forEach(i -> notes(it, text).perform("k" + i, "add", i % 80)));
        SagaFlowTest.restartAfter(
            sim.runFor(round < 2 ? ofMillis(60) : ofSeconds(30)), ofSeconds(1));
      }
      assertThat(IntStream.range(0, 80))
          .allMatch(
              i -> call(sim, it -> notes(it, text).state("note-" + i)).equals(text.repeat(3)));
    }
  }
}
