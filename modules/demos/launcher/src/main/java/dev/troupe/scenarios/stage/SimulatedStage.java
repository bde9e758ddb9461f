package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.clock.ClockOffsetException;
import dev.troupe.core.clock.ClockSettings;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.simulated.SimulatedWorld;
import dev.troupe.node.NodeConfig;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.FaultAction.ClockJump;
import dev.troupe.simulation.guard.Guard;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Runs nodes in the simulation. Each has the guardian of a real node, but no HTTP server, and joins
 * a Pekko cluster only if the job needs one. Thread-safe.
 */
public final class SimulatedStage implements Stage {

  /**
   * The key of the cache of parsed settings. Parsing costs as much as simulating a node for
   * seconds.
   */
  private record Shape(List<NodeSpec> nodes, Config settings) {}

  /** The sections that the extensions and plugins read from their actor system. */
  private static final List<String> EXTENSIONS =
      List.of(
          "heartbeat",
          "gossip",
          "journal",
          "outbox",
          "calls",
          "cqrs",
          "replicated-log",
          "coordination",
          "store",
          "hints",
          "anti-entropy",
          "resilience");

  /** Troupe's timeouts are the same as on the launcher's real nodes. */
  private static final Config LOOPBACK =
      ConfigFactory.parseResources("troupe-loopback.conf").withOnlyPath("troupe.replicated-log");

  private final Messages messages;

  /** The parsed settings. */
  private record Settings(Config config, Map<String, EndpointSettings> endpoints) {

    static Settings of(Config config, List<NodeSpec> nodes) {
      var endpoints = new TreeMap<String, EndpointSettings>();
      nodes.forEach(node -> endpoints.put(node.id(), EndpointSettings.from(config, node.roles())));
      return new Settings(config, endpoints);
    }
  }

  private final Map<Shape, Settings> read = new ConcurrentHashMap<>();

  /** Messages are serialized, as in production. */
  public SimulatedStage() {
    this(Messages.SERIALIZED);
  }

  private SimulatedStage(Messages messages) {
    this.messages = messages;
  }

  /**
   * Returns a faster stage that copies messages instead of serializing them. Traces are the same. A
   * user's messages are still serialized, because no other test shows that they can be.
   */
  public static SimulatedStage fast() {
    return new SimulatedStage(Messages.COPIED);
  }

  /**
   * Installs the simulation's agent now, instead of at the first run. That saves rewriting the
   * classes that are loaded in between, which is much slower than rewriting them as they load.
   */
  public static void installAgent() {
    Guard.install();
  }

  @Override
  public String world() {
    return "sim";
  }

  @Override
  public String stamped(Duration now, String line) {
    return String.format(Locale.ROOT, "%6.3f s  %s", now.toNanos() / 1e9, line);
  }

  @Override
  public Scene open(Side side, Consumer<String> progress) {
    return side.job()
        .application()
        .map(it -> it.simulate(side, side.job().isUsers() ? Messages.SERIALIZED : messages))
        .orElseGet(() -> withRoles(side));
  }

  private Scene withRoles(Side side) {
    var nodes = side.nodes();
    var given = side.settings();
    var settings =
        read.computeIfAbsent(
            new Shape(nodes, given),
            any -> Settings.of(NodeConfig.over(given.withFallback(LOOPBACK)), nodes));
    var database = database(side);
    var config = database.map(it -> it.addUrl(settings.config())).orElse(settings.config());
    var prepared = new SimulatedNodes(side, config, settings.endpoints());
    var world =
        new SimulatedWorld(side.seed(), LinkSettings.LOCAL_NETWORK, messages, prepared.guardians());
    world.onReconfigure(prepared::reconfigure);
    world.configure(
        EXTENSIONS.stream()
            .map(it -> given.withOnlyPath("troupe." + it))
            .reduce(Config::withFallback)
            .orElseThrow()
            .withFallback(side.more()));
    if (side.job().isInCluster()) {
      world.formCluster(SimulatedMember.settings(given));
    }
    side.job().allowedFailures().forEach(world::allowFailure);
    allowFailures(world, side, config);
    return new Scene(
        world,
        new Scene.Access.Direct(world, prepared::endpoints),
        () -> Optional.of(world.hash()),
        database);
  }

  /** Lets actors fail where that is the correct reaction to the script. */
  public static void allowFailures(SimulatedWorld world, Side side, Config config) {
    if (side.faults().stream().anyMatch(SimulatedStage::isBitRot)) {
      world.allowFailure(IOException.class); // refusing damaged data is the correct reaction
    }
    if (side.faults().stream().anyMatch(it -> exceedsMaxOffset(it, config))) {
      world.allowFailure(ClockOffsetException.class); // stopping is the correct reaction
    }
    if (side.isTwin()) {
      world.allowFailure(Throwable.class);
    }
  }

  /** An in-memory database survives a node's crash, so it must be closed with the scene. */
  private static Optional<SharedDatabase> database(Side side) {
    return side.job()
        .schema()
        .or(() -> side.job().hasLocalDatabases() ? Optional.of("") : Optional.empty())
        .map(sql -> SharedDatabase.open(sql, false));
  }

  private static boolean exceedsMaxOffset(Fault.Action action, Config config) {
    return action instanceof Fault.OnNodes(var target, ClockJump(var by))
        && !target.names("all")
        && by.abs().compareTo(ClockSettings.from(config).maxOffset()) > 0;
  }

  private static boolean isBitRot(Fault.Action action) {
    return action instanceof Fault.OnNodes nodes && nodes.fault() == DiskChange.BIT_ROT;
  }
}
