package dev.troupe.simulation.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.query.Queries;
import dev.troupe.journal.state.States;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.network.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Parts of Pekko's contract that its TCK does not cover, on the embedded plugins and the simulated
 * database.
 */
class PersistencePluginsTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final List<String> acknowledged = new ArrayList<>();

  /** Persists each command, and restarts with a backoff after a persist failure. */
  private final class Writer extends EventSourcedBehavior<String, String, String> {
    private final String journal;

    Writer(String journal) {
      this(journal, "writer");
    }

    Writer(String journal, String id) {
      super(
          PersistenceId.ofUniqueId(id),
          SupervisorStrategy.restartWithBackoff(Duration.ofMillis(10), Duration.ofSeconds(1), 0));
      this.journal = journal;
    }

    @Override
    public String journalPluginId() {
      return journal;
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, text) -> Effect().persist(text).thenRun(acknowledged::add);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return String::concat;
    }
  }

  private static Simulation start(Behavior<?> guardian, String config) {
    return Simulation.seeded(1).config(config).nodes(1, node -> guardian).start();
  }

  private static <T> T run(Simulation sim, Function<ActorSystem<?>, CompletionStage<T>> action) {
    List<CompletableFuture<T>> result = new ArrayList<>();
    sim.node("n1").call("test", system -> result.add(action.apply(system).toCompletableFuture()));
    sim.eventually(
        TIMEOUT, "the action completes", () -> !result.isEmpty() && result.getFirst().isDone());
    return result.getFirst().join();
  }

  @SuppressWarnings("unchecked") // Pekko's registry takes a raw class
  private static States<String> states(ActorSystem<?> system, String plugin) {
    return DurableStateStoreRegistry.get(system).getDurableStateStoreFor(States.class, plugin);
  }

  @ParameterizedTest
  @ValueSource(strings = {"troupe.durable-state-store", "simulated-database.state"})
  void deletedStateIsReportedUnderItsTag(String plugin) {
    try (var sim = start(Behaviors.ignore(), "")) {
      run(sim, system -> states(system, plugin).upsertObject("cart", 1, "apple", "carts"));
      run(sim, system -> states(system, plugin).deleteObject("cart", 2));
      List<DurableStateChange<String>> changes =
          run(
              sim,
              system ->
                  states(system, plugin)
                      .currentChanges("carts", Offset.noOffset())
                      .runWith(Sink.seq(), system));
      assertThat(changes).singleElement().isInstanceOf(DeletedDurableState.class);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"troupe.snapshot-store", "simulated-database.snapshot-store"})
  void snapshotKeepsItsMetadata(String plugin) {
    var save =
        new SnapshotProtocol.SaveSnapshot(
            new SnapshotMetadata("cart", 1, 0).withMetadata("replica A"), "state");
    var load =
        new SnapshotProtocol.LoadSnapshot(
            "cart", SnapshotSelectionCriteria.latest(), Long.MAX_VALUE);
    try (var sim = start(Behaviors.ignore(), "")) {
      run(sim, system -> askSnapshotStore(system, plugin, save));
      var loaded =
          (SnapshotProtocol.LoadSnapshotResult)
              run(sim, system -> askSnapshotStore(system, plugin, load));
      assertThat(loaded.snapshot().get().metadata().metadata())
          .isEqualTo(scala.Option.apply("replica A"));
    }
  }

  private static CompletionStage<Object> askSnapshotStore(
      ActorSystem<?> system, String plugin, Object request) {
    return Patterns.ask(
        Persistence.get(system).snapshotStoreFor(plugin, ConfigFactory.empty()), request, TIMEOUT);
  }

  @Test
  void simulatedDatabaseSetsEventTimestamps() {
    try (var sim = start(new Writer("simulated-database.journal"), "")) {
      sim.node("n1").tell("a");
      sim.runFor(Duration.ofSeconds(1));
      var timestamp =
          run(
              sim,
              system ->
                  PersistenceQuery.get(system)
                      .getReadJournalFor(Queries.class, "simulated-database.queries")
                      .timestampOf("writer", 1));
      assertThat(timestamp.orElseThrow()).isBetween(sim.instant().minusSeconds(2), sim.instant());
    }
  }

  @Test
  void pauseDuringAWriteIsNotTakenForAFailureOfTheDisk() {
    try (var sim = startWritingSlowly(Duration.ofSeconds(2), "")) {
      sim.node("n1").pause();
      sim.runFor(Duration.ofMinutes(5)).node("n1").resume();
      sim.runFor(Duration.ofSeconds(8));

      assertThat(acknowledged).containsExactlyInAnyOrder("a", "b");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "pekko.persistence.journal-plugin-fallback.circuit-breaker.call-timeout = 1m, true",
    "troupe.journal.circuit-breaker.call-timeout = 1m, true",
    "troupe.journal.circuit-breaker.call-timeout = 0s, true"
  })
  void writeToAStalledDiskFailsAfterTheTimeout(String settings, boolean isAcknowledged) {
    try (var sim = startWritingSlowly(Duration.ofSeconds(12), settings)) {
      sim.runFor(Duration.ofSeconds(50));

      assertThat(acknowledged.contains("b")).isEqualTo(isAcknowledged);
    }
  }

  /** The write of "b" waits behind the slow fsync of another actor. */
  private Simulation startWritingSlowly(Duration fsync, String settings) {
    Behavior<String> writers =
        Behaviors.setup(
            context -> {
              var first = context.spawn(new Writer("troupe.journal", "first"), "first");
              var second = context.spawn(new Writer("troupe.journal", "second"), "second");
              return Behaviors.receiveMessage(
                  text -> {
                    (text.equals("a") ? first : second).tell(text);
                    return Behaviors.same();
                  });
            });
    var sim = start(writers, settings).runFor(Duration.ofSeconds(1));
    var node = sim.node("n1");
    var healthy = node.disk().settings();
    node.disk().settings(healthy.withForce(Latency.fixed(fsync)));
    node.tell("a");
    sim.runFor(Duration.ofMillis(100));
    node.disk().settings(healthy);
    node.tell("b");
    return sim.runFor(Duration.ofMillis(100));
  }

  @Test
  void actorWithBackoffSurvivesAFullDiskIfWritesFail() {
    try (var sim =
        start(
            new Writer("troupe.journal"),
            "troupe.persistence.on-disk-full = fail, troupe.journal.reserve = 1MiB")) {
      for (String text : List.of("a", "refused", "b")) {
        sim.node("n1").disk().full(text.equals("refused"));
        sim.node("n1").tell(text);
        sim.runFor(Duration.ofSeconds(1));
      }
      assertThat(acknowledged).containsExactly("a", "ab");
    }
  }

  @Test
  void idWithAnUnpairedSurrogateDoesNotOverwriteAnotherId() {
    String plugin = "troupe.durable-state-store";
    try (var sim = start(Behaviors.ignore(), "")) {
      run(sim, system -> states(system, plugin).upsertObject("a?", 1, "mine", ""));
      var failure =
          run(
              sim,
              system ->
                  states(system, plugin)
                      .upsertObject("a\uD800", 1, "theirs", "")
                      .handle((done, thrown) -> String.valueOf(thrown)));
      assertThat(run(sim, system -> states(system, plugin).getObject("a?")).value())
          .hasValue("mine");
      assertThat(failure).contains("unpaired surrogate");
    }
  }
}
