package dev.troupe.harness.simulated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.core.cluster.Formation;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.DiskChange;
import dev.troupe.harness.world.DiskCondition;
import dev.troupe.harness.world.LinkRule;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.UserCodeFault;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.UserCode;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
  private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(30);

  /** How long a node that exited stays down. */
  private static final Duration RESTART_DELAY = Duration.ofMillis(500);

  private final List<String> names;
  private final TraceRelay trace = new TraceRelay();
  private final DiskFaults disks = new DiskFaults();
  private final LinkFaults links;
  private final SimulationBuilder builder;
  private final Set<String> crashed = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();
  private BiFunction<String, Config, Config> reconfiguration = (node, settings) -> settings;
  private boolean idle;
  private boolean isCluster;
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
    this.links = new LinkFaults(links, trace);
    this.builder =
        Simulation.seeded(seed)
            .links(links)
            .messages(messages)
            .onEvent(trace::reportFromNode)
            .withoutCheck(Check.RESTART_LOOP) // the trace reports exits, and the checkers decide
            .onExit(this::exited);
    guardians.forEach(builder::node);
  }

  /** Overrides settings of all nodes' actor systems, such as those of Pekko's plugins. */
  public void configure(Config settings) {
    builder.config(settings.root().render(ConfigRenderOptions.concise()));
  }

  /**
   * Makes the nodes form a Pekko Cluster, each through its {@link Formation}.
   *
   * @param settings besides those of {@link #configure}
   */
  public void formCluster(Config settings) {
    isCluster = true;
    configure(settings);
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

  /** Returns a simulated node. */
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
    trace.attach(simulation);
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
    if (!runUntil(() -> members.size() == names.size(), FORMATION_TIMEOUT)) {
      throw new WorldException(
          "of the nodes %s, only %s had joined the cluster after %d s"
              .formatted(names, members, FORMATION_TIMEOUT.toSeconds()));
    }
  }

  @Override
  public void crash(String node) {
    crashed.add(node);
    node(node).crash();
    trace.report(node, "crashed");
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
      trace.report(node, "asked-to-leave");
    }
  }

  @Override
  public void restart(String node) {
    crashed.remove(node);
    if (!node(node).isUp()) {
      trace.report(node, "restarted");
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
      trace.report(node, "paused");
    }
  }

  @Override
  public void resume(String node) {
    if (node(node).isPaused()) {
      trace.report(node, "resumed");
      node(node).resume();
    }
  }

  @Override
  public void link(String from, String to, LinkRule rule) {
    links.apply(running().network(), from, to, rule);
  }

  @Override
  public void jumpClock(String node, Duration by) {
    node(node).clocks().jump(by);
    trace.report(node, "clock-jumped", "by-ms", by.toMillis());
  }

  @Override
  public void driftClocks(String node, double rate) {
    node(node).clocks().drift(rate - 1);
    trace.report(node, "clocks-drift", "rate", Double.toString(rate));
  }

  @Override
  public void disk(String node, DiskCondition condition) {
    DiskFaults.apply(node(node).disk(), condition);
    trace.report(node, "disk", condition.details());
  }

  @Override
  public void changeDisk(String node, DiskChange change) {
    disks.change(node, node(node).disk(), change);
    trace.report(node, "disk-changed", "change", change.key());
  }

  @Override
  public void reconfigure(String node, Config settings) {
    try {
      Config forSystem = reconfiguration.apply(node, settings);
      node(node).configure(forSystem.root().render(ConfigRenderOptions.concise()));
    } catch (SettingsException | ConfigException e) {
      throw new WorldException("%s rejects the settings: %s".formatted(node, e.getMessage()), e);
    }
    trace.report(node, "reconfigured");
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
    trace.report(node, "user-code", "fault", fault.key(), "on", on);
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
    return TraceRelay.micros(running());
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
    trace.subscribe(listener);
  }

  @Override
  public void watchMessages() {
    trace.recordTraffic();
  }

  @Override
  public Traffic traffic() {
    return trace.traffic();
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

  /** Restarts the node like a process supervisor, unless the script has crashed it meanwhile. */
  private void exited(SimulatedNode exited, String reason) {
    String node = exited.id().name();
    trace.report(node, "node-exited", "cause", reason);
    after(
        RESTART_DELAY,
        () -> {
          if (!crashed.contains(node)) {
            restart(node);
          }
        });
  }
}
