package dev.troupe.starter.testnode;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.live.LiveThreads;
import dev.troupe.core.node.CallThreads;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.StepStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** The temporary folder, the skipped time and the waits of a test. It outlasts a restart. */
@API(status = API.Status.INTERNAL)
public final class TestNode {
  private final Path folder;
  private final SkippedTime skipped = new SkippedTime();
  private final WatchedThreads calls;

  /** Creates the folder. Steps and jobs get this context class loader. */
  public TestNode(ClassLoader loader) {
    this.calls = new WatchedThreads(new LiveThreads(loader));
    try {
      this.folder = Files.createTempDirectory("troupe-test");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the overrides that keep a node from ending the JVM. */
  public static Config noExit() {
    return ConfigFactory.parseResources(TestNode.class, "no-exit.conf");
  }

  /** Returns the overrides that make a node the only voter. They are unresolved. */
  public static Config singleVoter() {
    return ConfigFactory.parseResources(TestNode.class, "single-voter.conf");
  }

  /** Returns the overrides that put all data into the temporary folder. They are unresolved. */
  public Config privateStorage() {
    return ConfigFactory.parseMap(Map.of("troupe.data-directory", folder.toString()))
        .withFallback(ConfigFactory.parseResources(TestNode.class, "private-storage.conf"));
  }

  /** Returns what an actor system needs for {@link #skip}. */
  public ActorSystemSetup setup() {
    return ActorSystemSetup.create(skipped, new CallThreads.Replacement(calls));
  }

  public Instant now() {
    return Instant.now().plus(skipped.total());
  }

  public void skip(ActorSystem<?> system, Duration time) {
    skipped.skip(time, () -> await(system, DueWork.survey(system)), new Wait(system, calls));
  }

  public <T> T await(ActorSystem<?> system, CompletionStage<T> stage) {
    return new Wait(system, calls).result(stage);
  }

  public Saga.Standing awaitStatus(
      ActorSystem<?> system, Sagas<?> sagas, String key, SagaStatus status) {
    var wait = new Wait(system, calls);
    String expected = "the saga '%s' to be %s".formatted(key, status);
    Optional<List<StepStatus>> before = Optional.empty();
    while (true) {
      Optional<Saga.Standing> found = wait.result(sagas.find(key));
      var steps = found.map(saga -> saga.steps().stream().map(Saga.StepStanding::status).toList());
      if (!steps.equals(before)) {
        wait.progressed();
        before = steps;
      }
      if (found.filter(it -> it.status() == status).isPresent()) {
        return found.get();
      } else if (found.filter(it -> it.status().ended()).isPresent() || wait.isOver()) {
        throw new AssertionError(
            "Expected %s, but %s"
                .formatted(
                    expected,
                    found
                        .map(it -> SagaStory.of(sagas, it))
                        .orElse("it was never started, or has expired")));
      }
      wait.sleep();
    }
  }

  public boolean hasFolder() {
    return Files.exists(folder);
  }

  public void deleteFolder() {
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
