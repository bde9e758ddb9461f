package dev.troupe.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Config skips an {@code application.conf} whose required include is missing. */
@Tag("slow")
class UnreadableSettingsTest {

  private static final String MISSPELLED =
      """
      include required(classpath("troupe.conf"))
      include required(classpath("troupe-failover-slwo.conf"))
      troupe.voters = [a, b, c]
      """;

  private final ClassLoader original = Thread.currentThread().getContextClassLoader();
  private Path resources;
  private @Nullable ActorSystem<Void> system;

  @BeforeEach
  void addResourcesToTheClassPath(@TempDir Path folder) throws IOException {
    resources = folder;
    var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, original);
    Thread.currentThread().setContextClassLoader(loader);
  }

  @AfterEach
  void stop() {
    Thread.currentThread().setContextClassLoader(original);
    if (system != null) {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  @Test
  void actorSystemDoesNotStart() throws IOException {
    write("application.conf", MISSPELLED);

    assertRefused(() -> system = ActorSystem.create(Behaviors.empty(), "shop"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"include \"cluster\"", "include classpath(\"cluster\")"})
  void includedFileIsNotSkippedEither(String include) throws IOException {
    write("application.conf", include);
    write("cluster.conf", MISSPELLED);

    assertRefused(() -> system = ActorSystem.create(Behaviors.empty(), "shop"));
  }

  @Test
  void actorSystemDoesNotStartIfTheApplicationLoadsTheSettingsItself() throws IOException {
    write("application.conf", MISSPELLED);
    var settings =
        ConfigFactory.parseString("shop.name = anvils").withFallback(ConfigFactory.load());

    assertRefused(() -> system = ActorSystem.create(Behaviors.empty(), "shop", settings));
  }

  @Test
  void actorSystemThatReadsOtherSettingsStarts() throws IOException {
    write("application.conf", MISSPELLED);
    var started = ActorSystem.<Void>create(Behaviors.empty(), "shop", ConfigFactory.empty());
    system = started;

    assertThat(Troupe.get(started).node().id().name()).isEqualTo("local");
  }

  @Test
  void simulationDoesNotStart() throws IOException {
    Thread test = Thread.currentThread();
    ClassLoader withResources = test.getContextClassLoader();
    test.setContextClassLoader(original); // An earlier test may have filled the caches.
    Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start().close();
    test.setContextClassLoader(withResources);
    write("application.conf", MISSPELLED);

    assertRefused(() -> Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).start().close());
  }

  @Test
  void optionalIncludeMayBeMissing() throws IOException {
    write("cluster.json", "{ \"shop\": { \"name\": \"anvils\" } }");
    write(
        "application.conf",
        """
        include "local"
        include file("secrets.conf")
        include required(classpath("cluster"))
        """);
    var started = ActorSystem.<Void>create(Behaviors.empty(), "shop");
    system = started;

    assertThat(Troupe.get(started).node().id().name()).isEqualTo("local");
    assertThat(started.settings().config().getString("shop.name")).isEqualTo("anvils");
  }

  private static void assertRefused(ThrowingCallable start) {
    assertThatThrownBy(start)
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe-failover-slwo.conf");
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(resources.resolve(name), text);
  }
}
