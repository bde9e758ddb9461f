package dev.troupe.benchmarks.load;

import com.typesafe.config.ConfigFactory;
import dev.troupe.benchmarks.results.Usage;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.cluster.ClusterSpec;
import dev.troupe.harness.cluster.ClusterWorld;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Nodes in separate JVMs, started by the launcher of {@code troupe up}. Closing stops them. */
public final class Jvms implements AutoCloseable {

  /** The launcher's flags without those for fast startup, so that the C2 compiler is used. */
  public static final List<String> FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-Xmx256m",
          "-Xss512k",
          "-Djavax.net.ssl.trustStore=NONE",
          "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2");

  private static final Duration START_LIMIT = Duration.ofSeconds(90);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);
  private static final Duration VERY_LONG = Duration.ofHours(3);

  /** Unreachable nodes stay members, because their JVMs are paused and killed on purpose. */
  private static final Map<String, Object> NOBODY_IS_DOWNED =
      Map.of(
          "pekko.cluster.split-brain-resolver.stable-after",
          "1h",
          "pekko.cluster.split-brain-resolver.down-all-when-unstable",
          "off");

  private final ClusterWorld world;
  private final Path folder;
  private final Map<List<String>, TraceEvent> firstEvents = new ConcurrentHashMap<>();

  private Jvms(ClusterWorld world, Path folder) {
    this.world = world;
    this.folder = folder;
    world.onTrace(event -> firstEvents.putIfAbsent(List.of(event.node(), event.what()), event));
  }

  /**
   * Starts the nodes and returns when all are ready.
   *
   * @param folder on the disk to measure; deleted on close
   * @param main the nodes' main class
   * @param settings the settings of every node, by path
   * @param flags the flags of every JVM, for example {@link #FLAGS}
   */
  public static Jvms start(
      Path folder,
      Class<?> main,
      List<NodeSpec> nodes,
      Map<String, Object> settings,
      List<String> flags) {
    var extra =
        ConfigFactory.parseMap(settings).withFallback(ConfigFactory.parseMap(NOBODY_IS_DOWNED));
    var spec =
        ClusterSpec.of(folder, main.getName(), nodes)
            .withStartLimit(START_LIMIT)
            .withExtra(extra)
            .withJvmFlags(flags)
            .withLauncherLogging();
    var world = ClusterWorld.open(spec, System.out::println, new SplittableRandom());
    var jvms = new Jvms(world, folder);
    try {
      world.start();
    } catch (RuntimeException e) {
      world.close();
      throw e;
    }
    return jvms;
  }

  public ClusterWorld world() {
    return world;
  }

  /** Returns the node's first trace event of this name, once the world's loop has received it. */
  public Optional<TraceEvent> first(String node, String what) {
    return Optional.ofNullable(firstEvents.get(List.of(node, what)));
  }

  /** Returns a new client for the node. */
  public Api api(String node) {
    return new Api(world.http(node));
  }

  /**
   * Runs the work on another thread while the world's loop keeps running, and returns its result.
   */
  public <T> T during(Supplier<T> work) {
    var done = CompletableFuture.supplyAsync(work, Thread.ofPlatform().daemon()::start);
    done.whenComplete((result, failure) -> world.post(() -> {}));
    world.runUntil(done::isDone, VERY_LONG);
    return done.join();
  }

  /** Runs the world's loop for this long. */
  public void pass(Duration time) {
    world.runUntil(() -> false, time);
  }

  /**
   * Polls a condition four times per second while the world's loop keeps running.
   *
   * @throws IllegalStateException if it does not hold in time
   */
  public void until(String what, Duration limit, BooleanSupplier question) {
    long end = System.nanoTime() + limit.toNanos();
    while (!during(question::getAsBoolean)) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException(
            "%s: not within %d s; see %s".formatted(what, limit.toSeconds(), folder));
      }
      pass(LOOK_AGAIN);
    }
  }

  /** Returns the size of a node's files. */
  public long bytesOnDisk(String node) {
    return Usage.diskBytes(folder.resolve(node).resolve("data").toFile());
  }

  @Override
  public void close() throws IOException {
    world.close();
    Tooling.deleteFolder(folder);
  }
}
