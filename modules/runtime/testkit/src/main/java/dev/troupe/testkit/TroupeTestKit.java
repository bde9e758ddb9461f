package dev.troupe.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.calendar.DueWork;
import dev.troupe.core.calendar.SkippedTime;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.monitoring.LogSetup;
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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Runs Troupe's extensions as one node for a unit test. It has a temporary folder of its own, opens
 * no port, and never ends the JVM. Your steps and jobs run on real threads, so they can block, and
 * use mocks or a database. Use it from one thread, and close it.
 *
 * <p>A wait fails with an {@link AssertionError} after 20 s. Progress extends that of {@link #skip}
 * and {@link #awaitStatus} to 200 s at most. Both are multiplied by {@code
 * pekko.actor.testkit.typed.timefactor}. The error shows the unfinished sagas.
 */
@API(status = API.Status.STABLE)
public final class TroupeTestKit implements AutoCloseable {
  private final Path folder;
  private final Config config;
  private final SkippedTime skipped = new SkippedTime();
  private final AtomicReference<@Nullable Throwable> failedAssertion = new AtomicReference<>();
  private ActorTestKit actors;

  private TroupeTestKit(Path folder, Config settings) {
    this.folder = folder;
    Config overrides =
        ConfigFactory.parseMap(Map.of("troupe.data-directory", folder.toString()))
            .withFallback(ConfigFactory.parseResources(TroupeTestKit.class, "overrides.conf"));
    this.config =
        overrides
            .withFallback(ConfigFactory.defaultOverrides())
            .withFallback(settings)
            // Troupe's protocols lose messages as they start, and repeat them.
            .withFallback(ConfigFactory.parseString("pekko.log-dead-letters = off"))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    this.actors = start();
  }

  /** Starts a node with {@code application-test.conf}, if there is one, as Pekko's kit does. */
  public static TroupeTestKit create() {
    return create(ConfigFactory.parseResources("application-test.conf"));
  }

  /**
   * Starts a node with these settings. They may be those of your application: the kit replaces what
   * concerns the cluster, its ports, its folders and its journal.
   */
  public static TroupeTestKit create(Config settings) {
    try {
      Path folder = Files.createTempDirectory("troupe-test");
      try {
        return new TroupeTestKit(folder, settings);
      } catch (RuntimeException invalidSettings) {
        delete(folder);
        throw invalidSettings;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ActorTestKit start() {
    var setup =
        ActorSystemSetup.create(
            BootstrapSetup.create(config), skipped, LogSetup.reporting(this::noteFailure));
    return ActorTestKit.create(ActorSystem.create(Behaviors.empty(), "troupe-test", setup));
  }

  private void noteFailure(Throwable failure) {
    Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .filter(Callbacks::isAssertion)
        .findFirst()
        .ifPresent(it -> failedAssertion.compareAndSet(null, it));
  }

  /** Returns the actor system, from which you get the extensions. A restart replaces it. */
  public ActorSystem<Void> system() {
    return actors.system();
  }

  /** Returns Pekko's kit on that system, for probes and your own actors. */
  public ActorTestKit actors() {
    return actors;
  }

  /** Returns the time that sagas, jobs and schedules see: the real one, plus all skips. */
  public Instant now() {
    return Instant.now().plus(skipped.total());
  }

  /**
   * Moves {@link #now} forward, and runs the sleeps, waits, retries, deadlines, delayed jobs and
   * schedules that fall due, in order. It returns when all steps and jobs have ended, and outboxes
   * and views have handled the stored events. So {@code skip(Duration.ZERO)} waits for what is
   * running.
   *
   * <p>Leases, the timeouts of calls, the retries of outboxes and views, and the timers of your own
   * actors follow real time.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public void skip(Duration time) {
    skipped.skip(time, () -> await(DueWork.survey(system())), new Wait(system()));
  }

  /**
   * Returns the result of a stage.
   *
   * @throws RuntimeException the stage's own, if it fails with one
   */
  public <T> T await(CompletionStage<T> stage) {
    return new Wait(system()).result(stage);
  }

  /** Waits until a saga has this status. It fails at once if the saga finishes with another. */
  public Saga.Standing awaitStatus(Sagas<?> sagas, String key, SagaStatus status) {
    var wait = new Wait(system());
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

  /**
   * Shuts the node down, and starts a new one on the same data and at the same time. Register your
   * sagas and workers on the new {@link #system}, as your application does when it starts.
   */
  public void restart() {
    stop();
    actors = start();
  }

  /**
   * Shuts the node down, and deletes its data. A second call does nothing.
   *
   * @throws AssertionError if an assertion has failed in a step, job, outbox or view, which retries
   *     would otherwise hide
   */
  @Override
  public void close() {
    if (!Files.exists(folder)) {
      return;
    }
    try {
      stop();
    } finally {
      delete(folder);
    }
    Throwable hidden = failedAssertion.get();
    if (hidden != null) {
      throw new AssertionError(
          "An assertion failed in code that Troupe has called: " + hidden.getMessage(), hidden);
    }
  }

  private void stop() {
    ActorTestKit.shutdown(system(), Duration.ofMinutes(1), true);
  }

  private static void delete(Path folder) {
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
