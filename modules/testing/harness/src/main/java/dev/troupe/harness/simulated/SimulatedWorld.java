package dev.troupe.harness.simulated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.DiskCondition;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.TrafficLog;
import dev.troupe.harness.world.UserCodeFault;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.node.formation.Formation;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.disk.DiskImage;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.disk.SimulatedDisk;
import dev.troupe.simulation.network.Latency;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import dev.troupe.simulation.network.Network;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;

/** A world in one thread: time is simulated, and the seed decides everything. */
public final class SimulatedWorld implements World {

  /** How long nodes may take to form a cluster. */
  private static final Duration FORMATION = Duration.ofSeconds(30);

  /** How long a node that exited stays down. */
  private static final Duration SUPERVISION = Duration.ofMillis(500);

  private final List<String> names;
  private final LinkSettings links;
  private final SimulationBuilder builder;
  private final List<Consumer<TraceEvent>> listeners = new ArrayList<>();
  private final List<TraceEvent> early = new ArrayList<>();
  private final Queue<TraceEvent> unheard = new ArrayDeque<>();
  private final Set<String> crashed = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();
  private final Map<String, DiskImage> backups = new TreeMap<>();
  private BiFunction<String, Config, Config> reconfiguration = (node, settings) -> settings;
  private boolean idle;
  private boolean isCluster;
  private Optional<TrafficLog> traffic = Optional.empty();
  private Simulation simulation;

  /**
   * @param seed the seed of all randomness
   * @param links the behaviour of every link without a fault
   * @param messages how messages cross the network; this does not affect a seed's trace
   * @param guardians each node's guardian, which is created at every start
   */
  public SimulatedWorld(
      long seed,
      LinkSettings links,
      Messages messages,
      Map<String, Function<NodeContext, Behavior<?>>> guardians) {
    this.names = List.copyOf(guardians.keySet());
    this.links = links;
    this.builder =
        Simulation.seeded(seed)
            .links(links)
            .messages(messages)
            .onEvent(this::reported)
            .onExit(this::exited);
    guardians.forEach(builder::node);
  }

  /** Overrides settings of all nodes' actor systems, such as those of Pekko's plugins. */
  public void configure(Config settings) {
    builder.config(settings.root().render(ConfigRenderOptions.concise()));
  }

  /**
   * The nodes form a Pekko cluster, each by its {@link Formation}.
   *
   * @param settings besides those of {@link #configure}
   */
  public void formCluster(Config settings) {
    isCluster = true;
    configure(settings);
    builder.virtualise(Formation.class.getPackageName());
  }

  /**
   * Lets the creator of the guardians take part in {@link #reconfigure}.
   *
   * @param hook receives the node and its changed settings, prepares the node's next guardian, and
   *     returns the settings for its actor system
   */
  public void onReconfigure(BiFunction<String, Config, Config> hook) {
    reconfiguration = hook;
  }

  /**
   * Lets actors fail with this exception. Any other failure counts as a defect and stops the run.
   */
  public void allowFailure(Class<? extends Throwable> type) {
    builder.allowFailure(type);
  }

  @Override
  public List<String> nodes() {
    return names;
  }

  /** A node, with its ports and its clocks. */
  public SimulatedNode node(String name) {
    return running().node(name);
  }

  /** Returns the SHA-256 of the trace so far, in hexadecimal. The same seed gives the same hash. */
  public String hash() {
    return running().trace().hash();
  }

  @Override
  public void start() {
    simulation = builder.start();
    traffic.ifPresent(this::watch);
    early.forEach(this::report);
    early.clear();
    if (isCluster) {
      join();
    }
  }

  private void join() {
    onTrace(
        event -> {
          if (event.what().equals("member-up")) {
            members.add(event.node());
          }
        });
    if (!runUntil(() -> members.size() == names.size(), FORMATION)) {
      throw new WorldException(
          "of the nodes %s, only %s had joined the cluster after %d s"
              .formatted(names, members, FORMATION.toSeconds()));
    }
  }

  @Override
  public void crash(String node) {
    crashed.add(node);
    node(node).crash();
    report(node, "crashed");
  }

  /** In the simulation, a crash already discards the data that was not fsynced. */
  @Override
  public void cutPower(String node) {
    crash(node);
  }

  @Override
  public void leave(String node) {
    boolean isAsked =
        node(node)
            .call(
                "leave",
                system ->
                    CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.jvmExitReason()));
    if (isAsked) {
      report(node, "asked-to-leave");
    }
  }

  @Override
  public void restart(String node) {
    crashed.remove(node);
    if (!node(node).isUp()) {
      report(node, "restarted");
      node(node).restart();
    }
  }

  @Override
  public void pause(String node) {
    SimulatedNode target = node(node);
    if (!target.isUp()) {
      throw new WorldException(node + " cannot be paused: it is down");
    }
    if (!target.isPaused()) {
      target.pause();
      report(node, "paused");
    }
  }

  @Override
  public void resume(String node) {
    if (node(node).isPaused()) {
      report(node, "resumed");
      node(node).resume();
    }
  }

  @Override
  public void link(String from, String to, LinkRule rule) {
    Network network = running().network();
    var source = new NodeId(from);
    var target = new NodeId(to);
    network.heal(source, target);
    network.release(source, target);
    network.link(source, target, links);
    switch (rule) {
      case LinkRule.Pass pass -> report(from, "link", "to", to, "rule", "pass");
      case LinkRule.Stall stall -> {
        network.hold(source, target);
        report(from, "link", "to", to, "rule", "stall");
      }
      case LinkRule.Drop drop -> {
        network.cut(source, target);
        report(from, "link", "to", to, "rule", "drop");
      }
      case LinkRule.Refuse refuse -> {
        network.cut(source, target);
        report(from, "link", "to", to, "rule", "refuse");
      }
      case LinkRule.Reset reset -> {
        network.cut(source, target); // messages in flight are lost
        network.heal(source, target);
        report(from, "link", "to", to, "rule", "reset");
      }
      case LinkRule.Slow(var latency, var jitter) -> {
        network.link(
            source, target, links.withLatency(Latency.between(latency, latency.plus(jitter))));
        report(
            from,
            "link",
            "to",
            to,
            "rule",
            "slow",
            "latency-ms",
            latency.toMillis(),
            "jitter-ms",
            jitter.toMillis());
      }
    }
  }

  @Override
  public void jumpClock(String node, Duration by) {
    node(node).clocks().jump(by);
    report(node, "clock-jumped", "by-ms", by.toMillis());
  }

  @Override
  public void driftClocks(String node, double rate) {
    node(node).clocks().drift(rate - 1);
    report(node, "clocks-drift", "rate", Double.toString(rate));
  }

  @Override
  public void disk(String node, DiskCondition condition) {
    SimulatedDisk disk = node(node).disk();
    disk.full(condition.full());
    disk.failForces(condition.failing());
    Latency usual = DiskSettings.SOLID_STATE.force();
    long later = condition.latency().toNanos();
    disk.settings(DiskSettings.SOLID_STATE.withForce(random -> usual.nanos(random) + later));
    report(node, "disk", condition.details());
  }

  @Override
  public void changeDisk(String node, DiskChange change) {
    SimulatedDisk disk = node(node).disk();
    switch (change) {
      case BIT_ROT -> {
        if (!disk.rotAnyFile()) {
          throw new WorldException(node + " has no data on its disk");
        }
      }
      case BACKUP -> backups.put(node, disk.backup());
      case EMPTY_DISK -> disk.replace();
      case OLD_DISK -> disk.restore(backups.get(node));
    }
    report(node, "disk-changed", "change", change.key());
  }

  @Override
  public void reconfigure(String node, Config settings) {
    try {
      Config forSystem = reconfiguration.apply(node, settings);
      node(node).configure(forSystem.root().render(ConfigRenderOptions.concise()));
    } catch (SettingsException | ConfigException e) {
      throw new WorldException("%s rejects the settings: %s".formatted(node, e.getMessage()), e);
    }
    report(node, "reconfigured");
  }

  @Override
  public void failUserCode(String node, UserCodeFault fault, boolean on) {
    UserCode code = UserCode.of(node(node));
    switch (fault) {
      case CALLBACK_THROWS -> code.throwing(on);
      case CALLBACK_HANGS -> code.hanging(on);
      case RESTART_ACTOR -> {
        if (on && !code.failActor(0)) {
          throw new WorldException(node + " runs no supervised application actor at that moment");
        }
      }
    }
    report(node, "user-code", "fault", fault.key(), "on", on);
  }

  @Override
  public void idle(boolean on) {
    idle = on;
  }

  @Override
  public boolean isIdle() {
    return idle;
  }

  @Override
  public Duration now() {
    return simulation == null ? Duration.ZERO : simulation.time();
  }

  @Override
  public long traceMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, running().instant());
  }

  @Override
  public void after(Duration delay, Runnable task) {
    running().after(delay, task);
  }

  /** Unlike on real JVMs, this must be called from the simulation's only thread. */
  @Override
  public void post(Runnable task) {
    running().after(Duration.ZERO, task);
  }

  @Override
  public void onTrace(Consumer<TraceEvent> listener) {
    listeners.add(listener);
  }

  @Override
  public void watchMessages() {
    traffic = Optional.of(new TrafficLog());
  }

  @Override
  public Traffic traffic() {
    return traffic.map(TrafficLog::traffic).orElseGet(Traffic::none);
  }

  private void watch(TrafficLog log) {
    simulation
        .network()
        .observe(
            (from, to, what) -> {
              var sent = log.sent(from.name(), to.name(), simpleName(what), traceMicros());
              return () -> sent.received(traceMicros());
            });
  }

  private static String simpleName(String type) {
    return type.substring(1 + Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')));
  }

  @Override
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    return running().runUntil(limit, condition);
  }

  @Override
  public void close() {
    if (simulation != null) {
      simulation.close();
    }
  }

  private Simulation running() {
    if (simulation == null) {
      throw new IllegalStateException("the simulated world was not started yet");
    }
    return simulation;
  }

  /** Replaces the event's timestamp, because a script may have skewed the node's clock. */
  private void reported(TraceEvent event) {
    report(
        simulation == null
            ? event
            : new TraceEvent(traceMicros(), event.node(), event.what(), event.details()));
  }

  private void report(String node, String what, Object... details) {
    report(TraceEvent.of(traceMicros(), node, what, details));
  }

  /**
   * Delivers the event in a separate step, because a listener may crash the reporting node. The
   * queue keeps simultaneous events in order, whatever the order of those steps.
   */
  private void report(TraceEvent event) {
    if (simulation == null) {
      early.add(event);
    } else {
      unheard.add(event);
      post(this::hear);
    }
  }

  /** Restarts the node like a process supervisor, unless the script has crashed it meanwhile. */
  private void exited(SimulatedNode ended, String why) {
    String node = ended.id().name();
    report(node, "node-exited", "cause", why);
    after(
        SUPERVISION,
        () -> {
          if (!crashed.contains(node)) {
            restart(node);
          }
        });
  }

  private void hear() {
    TraceEvent event = unheard.remove();
    listeners.forEach(listener -> listener.accept(event));
  }
}
