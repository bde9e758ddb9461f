package dev.troupe.starter;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.journal.state.LogDurableStateStore;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each run also terminates an actor system, which must not end this JVM. */
@Tag("cluster")
class HiddenDataTest {
  private static final String CLUSTER =
      """
      include required(classpath("troupe.conf"))
      pekko.remote.artery.canonical.port = 0
      troupe.cluster.formation = off
      """;

  @TempDir private Path data;

  private void startASaga(String settings) throws Exception {
    var flow = new SagaFlow<>("subscription", 1, String.class);
    flow.sleep("trial", Duration.ofDays(14));
    run(settings, system -> Transactions.get(system).sagas(flow).start("s1", ""));
  }

  private void run(String settings, Function<ActorSystem<?>, CompletionStage<?>> work)
      throws Exception {
    String own = "troupe { node-name = \"127.0.0.1\", data-directory = \"%s\" }".formatted(data);
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "app",
            ConfigFactory.load(ConfigFactory.parseString(settings + own)));
    try {
      if (system.address().hasGlobalScope()) {
        Cluster.get(system).join(system.address());
      }
      work.apply(system).toCompletableFuture().get(60, SECONDS);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(60, SECONDS);
    }
  }

  @Test
  void nodeStartsEmptyBesideItsSagasOnlyWithConsent() throws Exception {
    startASaga("");

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> startASaga(CLUSTER))
          .isInstanceOf(SettingsException.class)
          .hasMessageContaining("has data that the cluster journal would hide");
    }
    startASaga(CLUSTER + "troupe.cluster-journal.start-beside-other-data = on\n");
    startASaga(CLUSTER);
  }

  @Test
  void nodeDoesNotStartEmptyBesideItsReplica() throws Exception {
    startASaga(CLUSTER);

    for (String settings : List.of("", "pekko.persistence.journal.plugin = troupe.journal\n")) {
      assertThatThrownBy(() -> startASaga(settings))
          .isInstanceOf(SettingsException.class)
          .hasMessageContaining("Include troupe.conf again");
    }
    assertThatCode(() -> run("", unrelated -> completedStage("no data")))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"troupe.conf, journal", "troupe-production.conf, journal", "troupe.conf, state"})
  void newVoterDoesNotStartIfTheIncludeOverridesTheApplicationsOwnPlugin(
      String file, String kind, @TempDir Path resources) throws Exception {
    String include = "include required(classpath(\"%s\"))\n".formatted(file);
    String own = "pekko.persistence.%s.plugin = jdbc-plugin\n".formatted(kind);
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    try (var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, usual)) {
      thread.setContextClassLoader(loader);

      Files.writeString(resources.resolve("application.conf"), own + include);
      assertThatThrownBy(() -> startASaga(CLUSTER))
          .isInstanceOf(SettingsException.class)
          .hasMessageContainingAll("jdbc-plugin", "Put the include first");

      Files.writeString(resources.resolve("application.conf"), include + own);
      startASaga(CLUSTER);
    } finally {
      thread.setContextClassLoader(usual);
    }
  }

  @Test
  void clientDoesNotStartBesideItsSagas() throws Exception {
    startASaga("");

    assertThatThrownBy(() -> run(CLUSTER + "troupe.voters = [other]\n", it -> completedStage("")))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("has data that the cluster journal would hide");
  }

  @SuppressWarnings("unchecked") // Pekko's registry takes a class
  private static LogDurableStateStore<String> statesOf(ActorSystem<?> system) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(LogDurableStateStore.class, LogDurableStateStore.IDENTIFIER);
  }

  @Test
  void voterDoesNotStartBesideItsDurableStates() throws Exception {
    run("", system -> statesOf(system).upsertObject("account|1", 1, "balance 100", ""));

    assertThatThrownBy(() -> startASaga(CLUSTER))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("account|1");
  }
}
