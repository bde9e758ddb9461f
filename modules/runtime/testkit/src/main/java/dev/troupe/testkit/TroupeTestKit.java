package dev.troupe.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.monitoring.LogSetup;
import dev.troupe.starter.testnode.TestNode;
import dev.troupe.transactions.saga.Saga;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.Sagas;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.BootstrapSetup;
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
  private final TestNode node;
  private final Config config;
  private final AtomicReference<@Nullable Throwable> failedAssertion = new AtomicReference<>();
  private ActorTestKit actors;

  private TroupeTestKit(TestNode node, Config settings) {
    this.node = node;
    Config overrides =
        ConfigFactory.parseResources(TroupeTestKit.class, "overrides.conf")
            .withFallback(TestNode.noExit())
            .withFallback(TestNode.singleVoter())
            .withFallback(node.privateStorage());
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
    var node = new TestNode(Thread.currentThread().getContextClassLoader());
    try {
      return new TroupeTestKit(node, settings);
    } catch (RuntimeException invalidSettings) {
      node.deleteFolder();
      throw invalidSettings;
    }
  }

  private ActorTestKit start() {
    var setup =
        node.setup().and(BootstrapSetup.create(config)).and(LogSetup.reporting(this::noteFailure));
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
    return node.now();
  }

  /**
   * Moves {@link #now} forward, and runs the sleeps, waits, retries, deadlines, delayed jobs and
   * schedules that fall due, in order. It returns when all steps and jobs have ended, and outboxes
   * and views have handled the stored events. So {@code skip(Duration.ZERO)} waits for what is
   * running.
   *
   * <p>Leases, the timeouts of calls, the retries of outboxes and views, and the timers of your own
   * actors follow real time. A call that computes, does I/O, sleeps or awaits a future extends the
   * wait. One that awaits a latch or a lock without a timeout does not, and neither does one that
   * has returned an unfinished stage.
   *
   * <p>Time moves only after every running step has returned. So a skip fails if a step waits for a
   * sleeping saga; let that saga send a signal instead. A skip also fails while the database of a
   * view is down, because the view cannot handle its events.
   *
   * <p>When time jumps by more than a day, a job queue suspects a wrong clock, and starts the
   * retention period of its dead letters again. To test their expiry, skip 12 hours at a time.
   *
   * @throws IllegalArgumentException if the time is negative
   */
  public void skip(Duration time) {
    node.skip(system(), time);
  }

  /**
   * Returns the result of a stage.
   *
   * @throws RuntimeException the stage's own, if it fails with one
   */
  public <T> T await(CompletionStage<T> stage) {
    return node.await(system(), stage);
  }

  /** Waits until a saga has this status. It fails at once if the saga finishes with another. */
  public Saga.Standing awaitStatus(Sagas<?> sagas, String key, SagaStatus status) {
    return node.awaitStatus(system(), sagas, key, status);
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
    if (!node.hasFolder()) {
      return;
    }
    try {
      stop();
    } finally {
      node.deleteFolder();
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
}
