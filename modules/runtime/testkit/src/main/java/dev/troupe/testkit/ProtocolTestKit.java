package dev.troupe.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.live.InProcessNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.core.trace.Trace;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.testkit.PersistenceTestKitPlugin;
import org.apache.pekko.persistence.testkit.PersistenceTestKitSnapshotPlugin;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;

/**
 * Tests an actor protocol, message by message. Any number of nodes share one actor system and a
 * journal in memory, and time moves only in {@link #timePasses}. Use it from one thread, and close
 * it. To test the extensions, use {@link TroupeTestKit}.
 *
 * <p>{@link #spawn}, {@link #stop}, {@link #ask} and {@link #timePasses} first wait until the
 * actors have handled all messages. That leaves out actors on a dispatcher with its own threads. A
 * wait fails with an {@link AssertionError} after 20 s of real time, multiplied by {@code
 * pekko.actor.testkit.typed.timefactor}.
 */
@API(status = API.Status.STABLE)
public final class ProtocolTestKit implements AutoCloseable {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final ActorThreads threads = new ActorThreads();
  private final InProcessNode.Registry registry = new InProcessNode.Registry();
  private final ActorTestKit actors;
  private final ManualScheduler time;
  private long incarnations;

  private ProtocolTestKit(Config settings) {
    Config config =
        ConfigFactory.defaultOverrides()
            .withFallback(settings)
            .withFallback(ConfigFactory.parseResources(ProtocolTestKit.class, "protocols.conf"))
            .withFallback(PersistenceTestKitPlugin.config())
            .withFallback(PersistenceTestKitSnapshotPlugin.config())
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    var setup =
        BootstrapSetup.create(config)
            .withDefaultExecutionContext(ExecutionContext.fromExecutor(threads));
    this.actors = ActorTestKit.create(ActorSystem.create(Behaviors.empty(), "troupe-test", setup));
    this.time = (ManualScheduler) actors.system().classicSystem().scheduler();
  }

  /** Starts a kit with the default settings. It does not read {@code application.conf}. */
  public static ProtocolTestKit create() {
    return create("");
  }

  /** Starts a kit with these settings, in HOCON, on top of the defaults. */
  public static ProtocolTestKit create(String settings) {
    return new ProtocolTestKit(ConfigFactory.parseString(settings));
  }

  /** Returns the configuration, from which a protocol's settings are read. */
  public Config config() {
    return actors.system().settings().config();
  }

  /**
   * Returns a node to pass to a protocol's actor. It has the kit's clocks, and finds the actors of
   * the kit's other nodes. Each call returns a new incarnation, with other random numbers.
   */
  public NodeContext node(String name) {
    return new InProcessNode(
        name, registry, ++incarnations, time::nanos, () -> START.plusNanos(time.nanos())) {
      @Override
      public Trace trace() {
        return Trace.none();
      }
    };
  }

  /** Starts an actor, and returns when it has recovered its events and is idle. */
  public <M> ActorRef<M> spawn(Behavior<M> behavior) {
    awaitIdle();
    ActorRef<M> actor = actors.spawn(behavior);
    awaitIdle();
    return actor;
  }

  /** Stops an actor that {@link #spawn} has returned. Its events stay in the journal. */
  public void stop(ActorRef<?> actor) {
    awaitIdle();
    actors.stop(actor, timeout());
  }

  /** Returns a new probe, for example to subscribe to events. */
  public <M> TestProbe<M> probe() {
    return actors.createTestProbe();
  }

  /** Returns a new probe that all nodes find as the named node's actor for a protocol. */
  public <M> TestProbe<M> probe(String node, ProtocolKey<M> protocol) {
    TestProbe<M> probe = probe();
    node(node).discovery().announce(protocol, probe.ref());
    return probe;
  }

  /** Sends a request, and returns its reply. No time passes meanwhile. */
  public <M, R> R ask(ActorRef<M> actor, Function<ActorRef<R>, M> request) {
    awaitIdle();
    TestProbe<R> client = probe();
    actor.tell(request.apply(client.ref()));
    return client.receiveMessage();
  }

  /**
   * Moves the clocks of all nodes forward, and fires the timers that fall due, in order. After each
   * timer, the actors handle all resulting messages before time moves on.
   *
   * @throws IllegalArgumentException if the duration is negative
   */
  public void timePasses(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException(
          "Time cannot move backwards, but the duration is " + duration);
    }
    long end = Math.addExact(time.nanos(), duration.toNanos());
    do {
      awaitIdle();
    } while (time.fireNext(end));
  }

  /** Returns the actor system, for example for Pekko's {@code PersistenceTestKit}. */
  public ActorSystem<Void> system() {
    return actors.system();
  }

  /** Stops all actors, without a graceful leave, and discards their events. */
  @Override
  public void close() {
    try {
      actors.shutdownTestKit();
    } finally {
      threads.shutdown();
    }
  }

  private void awaitIdle() {
    threads.awaitIdle(timeout());
  }

  private Duration timeout() {
    return Duration.ofNanos(actors.testKitSettings().SingleExpectDefaultTimeout().toNanos());
  }
}
