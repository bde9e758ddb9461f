package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.ConfigFactory;
import dev.troupe.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Runs the manual's first application. */
@Tag("slow")
class LeaderJobTest {

  private static final Path SETTINGS = Path.of("src/test/resources/com/example/application.conf");

  private final List<String> log = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> firstJob = new CompletableFuture<>();
  private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          log.add(event.getFormattedMessage());
          jobs().forEach(firstJob::complete);
        }
      };

  @BeforeEach
  void captureLog() {
    appender.start();
    root.addAppender(appender);
  }

  @AfterEach
  void releaseLog() {
    root.detachAppender(appender);
  }

  private List<String> jobs() {
    return log.stream().filter(line -> line.startsWith("Running the job")).toList();
  }

  @Test
  void withoutSettingsItRunsAsOneNodeAndSaysSo(@TempDir Path data) {
    var folder = ConfigFactory.parseMap(Map.of("troupe.data-directory", data.toString()));
    var system = ActorSystem.create(Behaviors.empty(), "app", ConfigFactory.load(folder));
    try {
      LeaderJob.start(system);

      assertThat(firstJob).succeedsWithin(Duration.ofMinutes(1));
      assertThat(log).anyMatch(line -> line.contains("runs as the single node"));
      assertThat(data.resolve("journal")).isNotEmptyDirectory();
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  @Test
  void jobMovesToAnotherOfThreeNodesWithAHigherToken() throws IOException {
    var world =
        Simulation.seeded(1).config(Files.readString(SETTINGS)).nodes(3, node -> guardian());
    try (var sim = world.start()) {
      sim.runFor(Duration.ofSeconds(15));
      assertThat(jobs()).hasSize(1);
      var elected =
          sim.events().stream()
              .filter(
                  it -> it.what().equals("leader-elected") && it.text("group").equals("mailing"));

      sim.node(elected.toList().getLast().node()).crash();

      sim.eventually(Duration.ofSeconds(2), "the job moves", () -> jobs().size() == 2);
      assertThat(jobs().getLast()).isGreaterThan(jobs().getFirst());
    }
  }

  private static Behavior<Void> guardian() {
    return Behaviors.setup(
        context -> {
          LeaderJob.start(context.getSystem());
          return Behaviors.empty();
        });
  }
}
