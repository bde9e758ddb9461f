package dev.troupe.transactions.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the numbers of shards and owners while sagas are in flight and starts are retried. */
@Tag("slow")
@Tag("sweep")
class ShardsTest {

  private static final List<String> HOMES = List.of("a", "b", "c");
  private static final int AT_A_TIME = 12;

  /** The layout with which each owner starts next. */
  private final Map<String, Function<NodeContext, Behavior<?>>> next = new TreeMap<>();

  private final List<TraceEvent> told = new ArrayList<>();
  private final List<Object> answers = new ArrayList<>();
  private final List<RequestKey> ids = new ArrayList<>();

  /** Each list is a string with one letter per owner. */
  private void set(String home, int shards, String... lists) {
    var settings =
        ShardDriver.settings(
            "owners { stock = stock, payments = payments, shipping = shipping }, max-finished = 5, shards = "
                + shards);
    var homes =
        new SagaHomes(
            Stream.of(lists)
                .map(list -> Stream.of(list.split("")).map(NodeId::new).toList())
                .toList());
    next.put(
        home, node -> SagaOrchestrator.create(node, settings, Definitions.of(Shop.ORDER), homes));
  }

  private Simulation world(long seed) {
    return world(seed, "a");
  }

  private Simulation world(long seed, String list) {
    var world = Simulation.seeded(seed).onEvent(told::add);
    for (String home : HOMES) {
      set(home, 4, list);
      world.node(home, node -> next.get(home).apply(node));
    }
    Shop.SERVICES.forEach(
        name -> world.node(name, node -> Service.create(node, name, new Service.Faults())));
    var sim = world.start();
    sim.runFor(Duration.ofSeconds(1));
    return sim;
  }

  private void ask(
      Simulation sim, String home, Function<ActorRef<Object>, Stream<Saga.Command>> commands) {
    Behavior<Object> noting =
        Behaviors.receiveMessage(
            answer -> {
              answers.add(answer);
              return Behaviors.same();
            });
    sim.node(home)
        .call(
            "ask",
            system ->
                commands
                    .apply(system.systemActorOf(noting, "asker-" + sim.steps(), Props.empty()))
                    .forEach(system.unsafeUpcast()::tell));
  }

  /** Starts some new sagas, and retries all earlier starts. */
  private void start(Simulation sim, String home) {
    IntStream.range(0, AT_A_TIME).forEach(i -> ids.add(RequestKey.of("client-" + ids.size())));
    ask(
        sim,
        home,
        to ->
            ids.stream()
                .map(id -> new Saga.Start(id, "order", Facts.of("item", "book"), to.narrow())));
  }

  /** Restarts an owner while its newest sagas wait for a service. */
  private void restart(Simulation sim, String home, int shards, String... lists) {
    sim.node("payments").pause();
    start(sim, "a");
    sim.runFor(Duration.ofMillis(100));
    set(home, shards, lists);
    sim.node(home).crash();
    sim.node(home).restart();
    sim.node("payments").resume();
    sim.runFor(Duration.ofSeconds(2));
  }

  /** Returns the owners on which the last sagas were started. */
  private List<String> assertEachIsDoneOnce(Simulation sim, String asked) {
    start(sim, asked);
    sim.runFor(Duration.ofSeconds(20));
    var started = told.stream().filter(it -> it.what().equals("saga-started")).toList();
    var names = ids.stream().map(RequestKey::toString).toList();
    assertThat(started)
        .extracting(it -> it.text("saga"))
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(told.stream().filter(it -> it.what().equals("saga-ended")))
        .extracting(it -> it.text("saga"))
        .containsExactlyInAnyOrderElementsOf(names);
    answers.clear();
    for (String home : HOMES) {
      ask(
          sim,
          home,
          to ->
              Stream.of(new Saga.ListSagas(Optional.empty(), Optional.empty(), 100, to.narrow())));
    }
    sim.runFor(Duration.ofSeconds(1));
    var listed = answers.stream().flatMap(page -> ((Saga.Page) page).sagas().stream()).toList();
    answers.clear();
    ask(sim, asked, to -> listed.stream().map(it -> new Saga.Get(it.id(), to.narrow())));
    sim.runFor(Duration.ofSeconds(1));
    assertThat(answers)
        .isNotEmpty()
        .hasSameSizeAs(listed)
        .hasOnlyElementsOfType(Saga.Standing.class);
    var last = names.reversed().subList(0, AT_A_TIME);
    return started.stream()
        .filter(it -> last.contains(it.text("saga")))
        .map(TraceEvent::node)
        .toList();
  }

  @SimulationTest(seeds = 5)
  void sagaRunsOnceWhenTheNumberOfShardsChanges(long seed) {
    try (var sim = world(seed)) {
      for (int shards : List.of(3, 7, 4, 1)) {
        restart(sim, "a", shards, "a");
      }
      assertEachIsDoneOnce(sim, "a");
    }
  }

  @SimulationTest(seeds = 5)
  void sagaRunsOnceWhileOwnersAdoptANewListInAnyOrder(long seed) {
    try (var sim = world(seed)) {
      var order = new ArrayList<>(HOMES);
      var random = new SplittableRandom(seed);
      Collections.shuffle(order, random);
      order.forEach(home -> restart(sim, home, 4, "a", "abc"));
      assertThat(assertEachIsDoneOnce(sim, "b")).containsOnly("a", "b", "c");
      Collections.shuffle(order, random);
      order.forEach(home -> restart(sim, home, 2, "a", "abc", "ca"));
      assertThat(assertEachIsDoneOnce(sim, "c")).containsOnly("a", "c");
    }
  }

  @SimulationTest(seeds = 5)
  void startIsAnsweredWhileSomeOwnersLackTheNewList(long seed) {
    try (var sim = world(seed, "ab")) {
      for (String home : List.of("c", "a", "b")) {
        set(home, 4, "ab", "abc");
        sim.node(home).crash();
        sim.node(home).restart();
        sim.runFor(Duration.ofSeconds(2));
        answers.clear();
        start(sim, "c");
        sim.runFor(Duration.ofSeconds(1));
        assertThat(answers).hasSameSizeAs(ids);
      }
      assertEachIsDoneOnce(sim, "b");
    }
  }

  /** Otherwise it would start sagas that it has forwarded before. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "ab", "a ba", "a abc", "b a ab"})
  void ownerDoesNotStartWithoutAListThatItHasUsed(String lists) {
    assertThatThrownBy(
            () -> {
              try (var sim = world(1)) {
                restart(sim, "a", 4, "a", "ab");
                restart(sim, "a", 4, lists.split(" "));
              }
            })
        .hasStackTraceContaining("begin with [[a], [a, b]]");
  }
}
