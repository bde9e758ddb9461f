package dev.troupe.starter;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.consensus.extension.Consensus;
import dev.troupe.consensus.extension.RecordMachine;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.KeyValues;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.membership.Membership;
import dev.troupe.replication.Replication;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Resilience;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Signal;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Finds the calls by reflection, so that it also covers those that are added later. */
@Tag("cluster")
@Timeout(120)
class StoppedNodeTest {
  record Count(int value) {}

  record Read() implements RecordMachine.Query<Count, Integer> {
    @Override
    public Integer answer(Count state) {
      return state.value();
    }
  }

  /** Any other argument is null. */
  private static final Map<Class<?>, Object> ARGUMENTS =
      Map.ofEntries(
          entry(String.class, "1"),
          entry(Object.class, "1"),
          entry(int.class, 1),
          entry(long.class, 1L),
          entry(boolean.class, true),
          entry(List.class, List.of("1")),
          entry(Duration.class, Duration.ofMinutes(1)),
          entry(Instant.class, Instant.EPOCH),
          entry(Path.class, Path.of("target/no-backup")),
          entry(PersistenceId.class, PersistenceId.ofUniqueId("1")),
          entry(Signal.class, new Signal<>("1", String.class)),
          entry(Supplier.class, (Supplier<?>) CompletableFuture::new),
          entry(Guard.Call.class, (Guard.Call<String>) deadline -> new CompletableFuture<>()),
          entry(KeyValues.Versioned.class, new KeyValues.Versioned<>("1", Optional.of("1"), 1)),
          entry(RecordMachine.Query.class, new Read()));

  private static List<Object> handles(ActorSystem<?> system) {
    var transactions = Transactions.get(system);
    var coordination = CoordinationService.get(system);
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step("1", String.class, it -> "done").asPivot();
    var sagas = transactions.sagas(flow);
    var jobs = coordination.jobQueue("mails", String.class);
    var outbox = transactions.outbox("counts", Count.class).handle((message, count) -> {});
    var database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:stopped;DB_CLOSE_DELAY=-1");
    var view =
        transactions
            .view("counts")
            .create("CREATE TABLE counts (n INT)")
            .on(Count.class, "INSERT INTO counts VALUES (?)", it -> List.of(it.value()))
            .start(database);
    return List.of(
        sagas,
        sagas.deadLetterQueue(),
        transactions
            .participant("stock", String.class, Count.class)
            .statePer(key -> key, new Count(0))
            .action("1", (state, key) -> state)
            .start(),
        outbox,
        outbox.deadLetterQueue(),
        view,
        view.deadLetterQueue(),
        coordination,
        coordination.keys(String.class),
        coordination.rateLimiter("mails", 1),
        jobs,
        jobs.deadLetterQueue(),
        Consensus.get(system).stateMachine("count", new Count(0), Read.class),
        Replication.get(system).store("carts", String.class),
        Membership.get(system),
        Resilience.get(system),
        JournalAdmin.get(system));
  }

  @Test
  void everyCallFailsAtOnceAndSaysThatTheNodeHasStopped(@TempDir Path folder) {
    var settings =
        ConfigFactory.parseMap(
                Map.of(
                    "troupe.node-name", "127.98.1.4",
                    "troupe.voters", List.of("127.98.1.4"),
                    "troupe.store.nodes", List.of("127.98.1.4"),
                    "troupe.store.replication-factor", 1,
                    "troupe.data-directory", folder.toString()))
            .withFallback(ConfigFactory.parseResources("troupe.conf"));
    var system = ActorSystem.create(Behaviors.empty(), "stopped", ConfigFactory.load(settings));
    List<Object> handles;
    try {
      handles = handles(system);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }

    var outcomes = new TreeMap<String, String>();
    for (Object handle : handles) {
      Stream.of(handle.getClass().getMethods())
          .filter(it -> it.getReturnType() == CompletionStage.class)
          .filter(it -> !Modifier.isStatic(it.getModifiers()))
          .filter(it -> !it.getName().equals("readiness")) // It replies that the node is not ready.
          .forEach(it -> outcomes.put(handle.getClass() + " " + it, outcome(handle, it)));
    }

    assertThat(outcomes).hasSizeGreaterThan(80);
    String expected = UnavailableException.class.getName() + ": This node has stopped";
    outcomes.values().removeIf(it -> it.startsWith(expected));
    assertThat(outcomes.entrySet()).isEmpty();
  }

  private static String outcome(Object handle, Method method) {
    method.setAccessible(true);
    Object[] arguments = Stream.of(method.getParameterTypes()).map(ARGUMENTS::get).toArray();
    try {
      return ((CompletionStage<?>) method.invoke(handle, arguments))
          .handle((value, failure) -> failure == null ? "a reply" : "" + Callbacks.cause(failure))
          .toCompletableFuture()
          .getNow("no reply yet");
    } catch (ReflectiveOperationException e) {
      return "throws " + e.getCause();
    }
  }
}
