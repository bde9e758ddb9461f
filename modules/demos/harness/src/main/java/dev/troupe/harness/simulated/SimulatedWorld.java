package dev.troupe.harness.simulated;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import dev.troupe.core.cluster.Formation;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.ApplicationException;
import dev.troupe.harness.world.FailureText;
import dev.troupe.harness.world.FaultEvent;
import dev.troupe.harness.world.Traffic;
import dev.troupe.harness.world.World;
import dev.troupe.harness.world.WorldException;
import dev.troupe.simulation.ApplicationRun;
import dev.troupe.simulation.Check;
import dev.troupe.simulation.FaultExecutor;
import dev.troupe.simulation.SimulatedNode;
import dev.troupe.simulation.Simulation;
import dev.troupe.simulation.SimulationBuilder;
import dev.troupe.simulation.SimulationFailure;
import dev.troupe.simulation.fault.DiskChange;
import dev.troupe.simulation.fault.DiskCondition;
import dev.troupe.simulation.fault.FaultAction;
import dev.troupe.simulation.fault.FaultAction.Reconfigure;
import dev.troupe.simulation.fault.LinkRule;
import dev.troupe.simulation.fault.ProcessFault;
import dev.troupe.simulation.fault.UserCodeFault;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import dev.troupe.simulation.network.Network;
import dev.troupe.simulation.pekko.StorageFailures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;

/** A world in one thread: time is simulated, and the seed decides everything. */
public final class SimulatedWorld implements World {

  /** How long nodes may take to form a cluster. */
  private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(30);

  /** How long a node that exited stays down. */
  private static final Duration RESTART_DELAY = Duration.ofMillis(500);

  private static final int MAX_NOTES = 5;

  private final List<String> names;
  private final TraceRelay trace = new TraceRelay();
  private final LinkSettings links;
  private final SimulationBuilder builder;
  private final Map<String, Boolean> isKeptDown = new TreeMap<>();
  private final Map<String, Function<NodeContext, Behavior<?>>> guardians;
  private final Map<String, Config> ownSettings = new TreeMap<>();
  private final Set<String> reserved = new TreeSet<>();
  private final Set<String> members = new TreeSet<>();
  private BiFunction<String, Config, Config> reconfiguration = (node, settings) -> settings;

  /** Configures the application, once it is known which nodes start first and serve as seeds. */
  private Consumer<List<String>> application = nodes -> {};

  private boolean idle;
  private boolean isCluster;
  private boolean isApplication;
  private boolean hasStopped;
  private Simulation simulation;
  private FaultExecutor executor;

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
            .onEvent(trace::reportFromNode)
            .withoutCheck(Check.RESTART_LOOP) // the trace reports exits, and the checkers decide
            .onExit(this::exited);
    this.guardians = guardians;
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
   * Runs an application with its own settings. What stops the simulation is then its failure.
   *
   * @param settings from {@link ApplicationRun#onNodes}
   * @param ofNodes by node, the settings in which it differs
   * @param isRecorded whether to record what {@link #explain} needs
   */
  public void runApplication(Config settings, Map<String, Config> ofNodes, boolean isRecorded) {
    isCluster = true;
    isApplication = true;
    application =
        nodes ->
            ApplicationRun.configure(
                builder,
                reserved.isEmpty() ? settings : ApplicationRun.onNodes(settings, nodes),
                isRecorded);
    ownSettings.putAll(ofNodes);
  }

  private String ownSettings(String node) {
    return ownSettings
        .getOrDefault(node, ConfigFactory.empty())
        .root()
        .render(ConfigRenderOptions.concise());
  }

  @Override
  public void reserve(String node) {
    reserved.add(node);
  }

  /**
   * Lets the creator of the guardians take part in a {@link Reconfigure}.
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
    List<String> initial = names.stream().filter(it -> !reserved.contains(it)).toList();
    application.accept(initial);
    initial.forEach(it -> builder.node(it, guardians.get(it)));
    initial.stream()
        .filter(ownSettings::containsKey)
        .forEach(it -> builder.nodeConfig(it, ownSettings(it)));
    simulation = stoppable(builder::start);
    if (isApplication) {
      for (String problem : ApplicationRun.problems(node(names.getFirst()))) {
        throw new WorldException(problem.replaceFirst(" To check the rest.*", ""));
      }
    }
    executor = new FaultExecutor(simulation);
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
    if (!runUntil(() -> members.size() == names.size() - reserved.size(), FORMATION_TIMEOUT)) {
      throw new WorldException(
          "of the nodes %s, only %s had joined the cluster after %d s"
              .formatted(names, members, FORMATION_TIMEOUT.toSeconds()));
    }
  }

  @Override
  public void apply(String name, FaultAction action, boolean active) {
    if (reserved.contains(name)) {
      applyToReserved(name, action, active);
      return;
    }
    SimulatedNode node = node(name);
    switch (action) {
      case ProcessFault fault -> {
        applyToProcess(node, fault, active);
        return;
      }
      case DiskCondition(var full, var failing, var latency) -> {
        executor.apply(node, DiskCondition.FULL, full);
        executor.apply(node, DiskCondition.FAILING, failing);
        executor.apply(node, DiskCondition.slow(latency), true);
      }
      case Reconfigure(var settings) -> reconfigure(name, settings);
      case UserCodeFault code when isApplication && active && !ApplicationRun.wrapsUserCode(node) ->
          throw new WorldException(
              "'%s' would have no effect: wrap the code that is to fail with UserCode.in(system)"
                  .formatted(code.key()));
      default -> {
        if (!executor.apply(node, action, active)) {
          throw new WorldException(
              action == DiskChange.BIT_ROT
                  ? name + " has no data on its disk"
                  : name + " runs no supervised application actor at that moment");
        }
      }
    }
    trace.enqueue(FaultEvent.of(traceMicros(), name, action, active));
  }

  private void applyToReserved(String name, FaultAction action, boolean active) {
    if (action instanceof Reconfigure(var settings)) {
      Config changed = reconfiguration.apply(name, settings);
      ownSettings.merge(name, changed, (own, later) -> later.withFallback(own));
    } else if (action instanceof ProcessFault && !active) {
      reserved.remove(name);
      running().addNode(name, guardians.get(name), ownSettings(name));
    } else {
      throw new WorldException(name + " has not been started yet");
    }
  }

  private void applyToProcess(SimulatedNode node, ProcessFault fault, boolean active) {
    String name = node.id().name();
    if (fault == ProcessFault.PAUSE && active && !node.isUp()) {
      throw new WorldException(name + " cannot be paused: it is down");
    }
    boolean hasEffect =
        switch (fault) {
          case LEAVE -> node.isUp();
          case PAUSE -> node.isPaused() != active;
          case KILL, CRASH, POWER_CUT -> {
            isKeptDown.put(name, active);
            yield active || !node.isUp();
          }
        };
    TraceEvent event = FaultEvent.of(traceMicros(), name, fault, active);
    if (hasEffect && active) {
      executor.apply(node, fault, true);
      trace.enqueue(event);
    } else if (hasEffect) {
      trace.enqueue(event); // before the events of the node itself
      executor.apply(node, fault, false);
    }
  }

  private void reconfigure(String node, Config settings) {
    try {
      executor.apply(node(node), new Reconfigure(reconfiguration.apply(node, settings)), true);
    } catch (SettingsException | ConfigException e) {
      throw new WorldException("%s rejects the settings: %s".formatted(node, e.getMessage()), e);
    }
  }

  @Override
  public void link(String from, String to, LinkRule rule) {
    var source = new NodeId(from);
    var target = new NodeId(to);
    Network network = running().network();
    network.heal(source, target);
    network.release(source, target);
    network.link(source, target, links);
    executor.link(source, target, rule);
    trace.report(from, "link", rule.details(to));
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
    return stoppable(() -> running().runUntil(limit, condition));
  }

  private <T> T stoppable(Supplier<T> steps) {
    try {
      return steps.get();
    } catch (SimulationFailure failure) {
      if (!isApplication) {
        throw failure;
      }
      hasStopped = true;
      String reason = FailureText.withRootCause(ApplicationRun.reason(failure), failure);
      throw new ApplicationException(
          StorageFailures.isOutage(failure) ? reason + ". " + FailureText.BACKOFF : reason,
          failure);
    }
  }

  @Override
  public void report(String node, String what, Object... details) {
    trace.report(node, what, details);
  }

  @Override
  public List<String> explain(String failure, Predicate<Duration> isOfInterest) {
    return ApplicationRun.explain(running(), failure, hasStopped, isOfInterest);
  }

  @Override
  public List<String> notes() {
    return ApplicationRun.clockReads(running()).stream()
        .limit(MAX_NOTES)
        .map("Your code reads the real clock with %s. It got the node's simulated time."::formatted)
        .toList();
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
          if (!isKeptDown.getOrDefault(node, false)) {
            restart(node);
          }
        });
  }
}
