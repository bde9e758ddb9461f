package com.example;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.Changes.Counter;
import com.example.Changes.Plain;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.Compatibility;
import dev.troupe.core.extension.TroupeException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.replication.Replication;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaDefinition;
import dev.troupe.transactions.saga.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the manual's page on deploys, with the outcomes that its table states. */
@Tag("sweep")
class DeployingTest {
  private static final String SETTINGS =
      "include required(classpath(\"troupe.conf\"))\n"
          + Changes.MIGRATIONS
          + "\ntroupe.voters = %1$s, troupe.store.nodes = %1$s";

  sealed interface Event {}

  record Restocked(int count) implements Event {}

  record Increment<T extends Counter<T>>() implements RecordMachine.Command<T, Integer> {
    public RecordMachine.Result<T, Integer> applyTo(T state) {
      return new RecordMachine.Result<>(state.next(), state.next().count());
    }
  }

  /** The application with one form of its record. Each use returns the count that it arrives at. */
  @SuppressWarnings("unchecked") // class literals have no type parameters
  record Build<T extends Record & Counter<T>>(T initial, T sent) {
    Class<T> type() {
      return (Class<T>) initial.getClass();
    }

    RecordMachine<T> machine(ActorSystem<?> system) {
      return Consensus.get(system)
          .stateMachine("counter", initial, (Class<Increment<T>>) (Class<?>) Increment.class);
    }

    CompletionStage<Integer> update(ActorSystem<?> system, String thing, int release) {
      return switch (thing) {
        case "state machine" -> machine(system).submit(new Increment<>());
        case "key" ->
            CoordinationService.get(system)
                .keys(type())
                .update("key", it -> it.orElse(initial).next())
                .thenApply(it -> it.count());
        case "store" -> {
          var store = Replication.get(system).store("counters", type());
          yield store
              .update("key", it -> (it.isEmpty() ? initial : it.getFirst()).next())
              .thenCompose(done -> store.get("key"))
              .thenApply(it -> it.values().getFirst().count());
        }
        default -> {
          var stock =
              Transactions.get(system)
                  .participant("stock", String.class, type())
                  .statePer(key -> key, initial)
                  .action("add", (state, key) -> state.next())
                  .start();
          yield stock
              .perform("r" + release, "add", "key")
              .thenCompose(done -> stock.state("key"))
              .thenApply(it -> it.count());
        }
      };
    }

    /** Leaves an item for the next release, and receives that of the previous one. */
    CompletionStage<Integer> exchange(ActorSystem<?> system, String thing, int release) {
      var received = new CompletableFuture<Integer>();
      Function<T, CompletionStage<Done>> receive =
          it -> {
            received.complete(it.count());
            return completedStage(Done.done());
          };
      String previous = "r" + (release - 1);
      if (thing.equals("job")) {
        CoordinationService.get(system).jobQueue("r" + release, type()).enqueue(sent);
        CoordinationService.get(system)
            .jobQueue(previous, type())
            .process(it -> receive.apply(it.payload()));
      } else {
        var transactions = Transactions.get(system);
        transactions.service("r" + release, type(), (call, data) -> new CompletableFuture<>());
        transactions.sagas(type(), saga("r" + release)).start("key", sent);
        transactions.service(previous, type(), (call, data) -> receive.apply(data));
        transactions.sagas(type(), saga(previous));
      }
      return received;
    }

    private static SagaDefinition saga(String name) {
      return SagaDefinition.named(name, 1).pivot(Step.of(name, "run")).build();
    }
  }

  private static final Build<Plain> PLAIN = build(new Plain(0));
  private static final Build<?> NOTED = build(new Changes.Noted(0, Optional.empty()));
  private static final Build<?> MIGRATED = build(new Changes.Migrated(0));

  private static <T extends Record & Counter<T>> Build<T> build(T initial) {
    return new Build<>(initial, initial.next());
  }

  private static List<Build<?>> beforeAndAfter(String change) {
    return switch (change) {
      case "change the code" ->
          List.of(PLAIN, new Build<>(new Changes.Fixed(0), new Changes.Fixed(1)));
      case "add an optional field" -> List.of(PLAIN, NOTED);
      case "add a primitive field" -> List.of(PLAIN, build(new Changes.Stepped(0, 1)));
      case "remove an optional field" -> List.of(NOTED, PLAIN);
      case "rename a primitive number" -> List.of(PLAIN, build(new Changes.Renamed(0)));
      case "change a field's type" -> List.of(PLAIN, build(new Changes.Retyped(List.of(0))));
      case "migrate" -> List.of(PLAIN, MIGRATED);
      case "migrate in two releases" -> List.of(build(new Changes.Prepared(0)), MIGRATED);
      case "add an enum constant" ->
          List.of(build(new Changes.Slow(0, null)), build(new Changes.Fast(0, null)));
      default -> throw new IllegalArgumentException("no test for the row " + change);
    };
  }

  private static List<List<String>> table() throws IOException {
    return Files.readAllLines(Path.of("../../docs/guides/changing-your-application.md")).stream()
        .dropWhile(line -> !line.equals("### What each change does"))
        .takeWhile(line -> !line.startsWith("## "))
        .filter(line -> line.startsWith("| "))
        .map(line -> List.of(line.substring(2).split(" \\| ")))
        .toList();
  }

  private static String cell(boolean newReadsOld, boolean oldReadsNew) {
    if (newReadsOld) {
      return oldReadsNew ? "safe" : "the old release stops";
    }
    return oldReadsNew ? "the new release stops" : "both stop";
  }

  static Stream<List<String>> rows() throws IOException {
    return table().stream().skip(1);
  }

  private static CompletableFuture<Integer> call(
      Simulation sim, String node, Function<ActorSystem<?>, CompletionStage<Integer>> use) {
    var started = new CompletableFuture<ActorSystem<?>>();
    sim.node(node).call("use", started::complete);
    var result = started.thenCompose(use);
    sim.runUntil(ofSeconds(15), result::isDone);
    sim.runFor(ofSeconds(1));
    return result;
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("rows")
  void deployAndRollbackDoWhatTheTableSays(List<String> row) throws IOException {
    var expected = new LinkedHashMap<String, String>();
    for (int column = 1; column < row.size() - 1; column++) {
      for (String thing : table().getFirst().get(column).split(", ")) {
        expected.put(thing, row.get(column));
      }
    }
    var things = expected.keySet();
    var outcomes = new LinkedHashMap<String, List<String>>();
    try (var sim =
        Simulation.seeded(1)
            .config(SETTINGS.formatted("[n1]"))
            .nodes(1, node -> Behaviors.empty())
            .start()) {
      for (int release : List.of(0, 1, 2, 3)) { // old, new, the rollback, and new again
        var build = beforeAndAfter(row.getFirst()).get(release % 2);
        sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole);
        for (String thing : things) {
          var earlier = outcomes.computeIfAbsent(thing, it -> new ArrayList<>());
          boolean isSent = thing.matches("job|saga data");
          var count =
              call(
                  sim,
                  "n1",
                  it ->
                      isSent
                          ? build.exchange(it, thing, release)
                          : build.update(it, thing, release));
          if (count.state() == Future.State.SUCCESS) {
            assertThat(count.join())
                .as(thing)
                .isEqualTo(isSent ? 1 : 1 + Collections.frequency(earlier, "works"));
            earlier.add("works");
          } else if (count.isDone()) {
            assertThat(count.exceptionNow())
                .isInstanceOf(TroupeException.class)
                .hasMessageContaining("JacksonMigration");
            assertThat(thing).matches("state machine|key|store");
            earlier.add("stops");
          } else {
            assertThat(thing).matches("participant|job|saga data");
            earlier.add("stops");
          }
        }
        sim.node("n1").crash();
        sim.node("n1").restart();
      }
    }

    assertThat(outcomes.values())
        .map(it -> cell(it.get(1).equals("works"), it.get(2).equals("works")))
        .containsExactlyElementsOf(expected.values());
    assertThat(outcomes.values()).allMatch(it -> it.get(3).equals(it.get(1)));
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"migrate", "add an enum constant", "rename a primitive number"})
  void stateMachineServesOnAllNodesAndCanBeRolledBackUntilTheLastVoter(String change) {
    var builds = beforeAndAfter(change);
    var running = new TreeMap<String, Build<?>>();
    Function<NodeContext, Behavior<?>> guardian =
        node ->
            Behaviors.setup(
                context -> {
                  running
                      .computeIfAbsent(node.id().name(), it -> builds.getFirst())
                      .machine(context.getSystem());
                  return Behaviors.empty();
                });
    try (var sim =
        Simulation.seeded(1)
            .config(Changes.MIGRATIONS + ", troupe.voters = [n1, n2, n3]")
            .nodes(3, guardian)
            .start()) {
      int count = 0;
      for (String restarted : List.of("n1", "n2", "n1", "n3", "n2", "n3")) {
        sim.runFor(ofSeconds(2));
        running.compute(restarted, (node, now) -> builds.get(1 - builds.indexOf(now)));
        sim.node(restarted).crash();
        sim.node(restarted).restart();
        sim.runFor(ofSeconds(3));
        for (String node : running.keySet()) {
          assertThat(call(sim, node, it -> running.get(node).update(it, "state machine", 0)))
              .isCompletedWithValue(++count);
        }
      }
    }
  }

  static void typesStayCompatible(ActorSystem<?> started) {
    Compatibility.check(started, Path.of("src/test/stored-types.txt"), Event.class);
  }

  @Test
  void compatibilityTestFindsTheTypesOfTheExtensions() {
    try (var sim =
        Simulation.seeded(1)
            .config("troupe.voters = [n1]")
            .nodes(1, node -> Behaviors.empty())
            .start()) {
      var started = new CompletableFuture<ActorSystem<?>>();
      call(
          sim,
          "n1",
          it -> {
            started.complete(it);
            return PLAIN.update(it, "state machine", 0);
          });
      typesStayCompatible(started.join());
    }

    assertThat(Path.of("src/test/stored-types.txt"))
        .content()
        .contains("$Plain]", "$Increment]", "$Restocked]");
  }
}
