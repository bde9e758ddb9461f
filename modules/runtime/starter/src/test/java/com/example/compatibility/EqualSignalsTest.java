package com.example.compatibility;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A loop counts every signal without an id. Troupe 0.5 took an equal one for a duplicate. */
@Tag("slow")
class EqualSignalsTest {
  private static final Signal<String> PAID = new Signal<>("paid", String.class);
  private static final Signal<String> OPENED = new Signal<>("opened", String.class);

  private final List<String> booked = new ArrayList<>();
  private final IdentityHashMap<ActorSystem<?>, Sagas<String>> sagas = new IdentityHashMap<>();
  private final Nodes nodes = new Nodes(2, "", this::define);

  private void define(ActorSystem<?> system) {
    var flow = new SagaFlow<>("installments", 1, String.class);
    flow.awaitOptional(OPENED, ofSeconds(1));
    var paid = flow.await(PAID, ofDays(1));
    flow.step("book", it -> booked.add(it.get(paid))).leavingNothing();
    flow.repeatFrom(paid, it -> true);
    sagas.put(system, Transactions.get(system).sagas(flow));
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private <T> void call(String node, Function<Sagas<String>, CompletionStage<T>> request) {
    nodes.await(node, system -> request.apply(requireNonNull(sagas.get(system))));
    nodes.sim.runFor(ofSeconds(2));
  }

  private void pay(String node, String key, String event) {
    call(node, it -> it.startWithSignal(key, "data", PAID, event));
  }

  private void restart() {
    nodes.sim.nodes().forEach(it -> it.crash());
    nodes.sim.nodes().forEach(it -> it.restart());
    nodes.sim.eventually(Nodes.TIMEOUT, "a cluster", nodes.sim.cluster()::isWhole);
    nodes.sim.runFor(ofSeconds(30));
  }

  private List<String> warnings() {
    return nodes.warnings("without an id");
  }

  @Test
  void repeatedSignalThroughAnotherNodeCountsWithAWarningThatNamesTheArgument() {
    pay("n1", "a", "event-1");
    pay("n1", "a", "event-2");
    assertThat(warnings()).isEmpty();
    call("n2", it -> it.signal("a", PAID, "event-1"));

    assertThat(booked).containsExactly("event-1", "event-2", "event-1");
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("installments:a", "'paid'", "last argument, id, of Sagas.signal")
        .doesNotContain("event-1");
  }

  @Test
  void warningIsLoggedOnceAndNotOnReplay() {
    for (int i = 0; i < 4; i++) {
      pay("n1", "a", "event-1");
      nodes.sim.runFor(ofMinutes(1));
    }
    restart();
    pay("n1", "a", "event-2");

    assertThat(booked).hasSize(5);
    assertThat(warnings()).hasSize(1);
  }

  @Test
  void signalThatEqualsTheLastOneBeforeARestartIsReported() {
    pay("n1", "a", "event-1");
    restart();
    pay("n1", "a", "event-1");

    assertThat(warnings()).hasSize(1);
  }

  @Test
  void equalValuesWithIdsOrForOtherSagasOrOutsideALoopAreNotReported() {
    for (String id : List.of("1", "2", "2")) {
      call("n1", it -> it.startWithSignal("a", "data", PAID, "50", id));
    }
    pay("n1", "b", "50");
    pay("n1", "c", "50");
    call("n1", it -> it.startWithSignal("d", "data", OPENED, "yes"));
    call("n1", it -> it.signal("d", OPENED, "yes"));

    assertThat(booked).hasSize(4);
    assertThat(warnings()).isEmpty();
  }
}
