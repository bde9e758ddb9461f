package dev.troupe.simulation;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulationFailure.Reason;
import dev.troupe.simulation.database.SimulatedDatabase;
import dev.troupe.simulation.guard.Guard;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.RunLog;
import dev.troupe.simulation.kernel.RunTrace;
import dev.troupe.simulation.kernel.Seeds;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.network.Network;
import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.pekko.SharedState;
import dev.troupe.simulation.pekko.substitutes.Directory;
import dev.troupe.simulation.sweep.FaultLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apiguardian.api.API;

/**
 * One run of nodes, network, disks and clocks from one seed. Use it only on the thread that created
 * it.
 *
 * <pre>{@code
 * try (var sim = Simulation.seeded(42).nodes(5, Counter::create).start()) {
 *   sim.always("nothing acknowledged is lost", () -> ...);
 *   sim.nemesis(Nemesis.chaos().until(Duration.ofSeconds(30)));
 *   sim.runFor(Duration.ofSeconds(40));
 * }
 * }</pre>
 *
 * <p>Times are simulated time since the start, unless noted. Methods that advance time throw a
 * {@link SimulationFailure} when the run fails.
 */
public final class Simulation implements AutoCloseable {

  private static final double RARE_PATH_PROBABILITY = 0.1;

  private final List<FaultInjector> nemeses = new ArrayList<>();
  private final HealthChecks health = new HealthChecks(this);
  private final RunContext context;
  private final RunLog runLog;
  private final FaultLog faultLog;
  private final FaultExecutor executor;
  private final Network network;
  private final Directory directory;
  private final NodeRegistry nodes;
  private final SimulatedCluster cluster; // null without Pekko Cluster
  private final Stepper stepper;

  Simulation(SimulationBuilder settings) {
    Guard.install();
    context = RunContext.of(settings);
    Attempt attempt = context.attempt();
    attempt.focusOn(this);
    runLog = new RunLog(loop(), attempt.history().reached()::add);
    faultLog =
        new FaultLog(loop(), runLog, seed(), attempt.plan(), attempt.history(), context.recorder());
    loop().decideRarePathsBy(faultLog::takesRarePath);
    var ids = settings.guardians.keySet();
    network =
        new Network(loop(), context.world(), seeds(), settings.links, ids, this::incarnationOf);
    executor = new FaultExecutor(this);
    directory = new Directory(loop(), network, seeds());
    nodes = new NodeRegistry(this, settings);
    SharedState shared = context.sharedState();
    shared.database().useFor(nodes.common());
    cluster = nodes.isCluster() ? new SimulatedCluster(this, shared.locations()) : null;
    settings.sqlScripts.ifPresent(database()::createSql);
    stepper = new Stepper(this);
    stepper.startNodes();
  }

  /** Returns a builder for a simulation with this seed. */
  public static SimulationBuilder seeded(long seed) {
    return new SimulationBuilder(seed);
  }

  /** Returns the nodes in the order in which they were added, without those that were removed. */
  public List<SimulatedNode> nodes() {
    return nodes.present();
  }

  /**
   * Adds a node with an empty disk, and starts it. {@link SimulatedNode#remove} is the opposite.
   *
   * @param hocon overrides the builder's settings for this node; may be empty
   * @throws IllegalArgumentException if a node has or had this id
   */
  @API(status = API.Status.EXPERIMENTAL)
  public SimulatedNode addNode(
      String id, Function<NodeContext, Behavior<?>> guardian, String hocon) {
    SimulatedNode node = nodes.add(new NodeId(id), guardian);
    node.configure(hocon);
    runLog.fault("add", id);
    node.start();
    return node;
  }

  /**
   * Returns the node with this id.
   *
   * @throws IllegalArgumentException if there is none
   */
  public SimulatedNode node(String id) {
    SimulatedNode node = nodes.withId(new NodeId(id));
    if (node == null) {
      throw new IllegalArgumentException("no node '" + id + "'; there are " + nodes());
    }
    return node;
  }

  /** Returns the network, through which a test can inject link faults. */
  public Network network() {
    return network;
  }

  /**
   * Returns the shared database in which cluster nodes store events and snapshots, unless they use
   * {@code troupe.journal}, which is on each node's disk.
   */
  public SimulatedDatabase database() {
    return context.sharedState().database().database();
  }

  /**
   * Returns the Pekko Cluster that the nodes form.
   *
   * @throws IllegalStateException if they form none
   */
  public SimulatedCluster cluster() {
    if (cluster == null) {
      throw new IllegalStateException(
          "the nodes do not form a Pekko Cluster: add config(\"pekko.actor.provider = cluster\")");
    }
    return cluster;
  }

  /** Returns the trace of all steps so far. */
  public RunTrace trace() {
    return context.trace();
  }

  /** Returns the events that the nodes reported to {@code NodeContext.trace()}, in order. */
  public List<TraceEvent> events() {
    return runLog.events();
  }

  /**
   * Returns the lines that {@code Monitoring} would log through SLF4J on real nodes, in order. Each
   * starts with the simulated time in seconds, the node and the level. Pekko's own log is included
   * if the test sets {@code pekko.loglevel}.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public List<String> log() {
    return runLog.lines();
  }

  public long seed() {
    return settings().seed;
  }

  /** Returns the time since the start. */
  public Duration time() {
    return Duration.ofNanos(loop().nanos());
  }

  /** Returns the true wall-clock time. A node's own clock can differ. */
  public Instant instant() {
    return Instant.ofEpochMilli(Loop.EPOCH_MILLIS).plusNanos(loop().nanos());
  }

  /** Returns the number of steps so far. */
  public long steps() {
    return loop().steps();
  }

  /**
   * Adds an invariant, which is checked after every step. It fails by returning false or throwing
   * an {@link AssertionError}.
   */
  public Simulation always(String name, BooleanSupplier holds) {
    stepper.addInvariant(name, holds);
    return this;
  }

  void dropInvariants() {
    stepper.dropInvariants();
  }

  /**
   * Records that a situation of interest occurred, for example that two leaders overlapped. Events
   * of {@code NodeContext.trace()} are recorded under their names as well. A check that never met
   * its situation proves nothing, so require it with {@link #mustReach} or {@link Sweep#mustReach}.
   * The idea comes from Antithesis's "sometimes" assertions and FoundationDB's code probes.
   */
  public Simulation reached(String name) {
    runLog.reached(name);
    return this;
  }

  /** Like {@link #sometimes(String, double)}, with a probability of 0.1. */
  @API(status = API.Status.EXPERIMENTAL)
  public static boolean sometimes(String name) {
    return sometimes(name, RARE_PATH_PROBABILITY);
  }

  /**
   * Returns whether the calling code should take a rare path now, such as a timeout in the stand-in
   * for a payment service. The idea is FoundationDB's {@code BUGGIFY}.
   *
   * <p>Each name is enabled in half of all seeds. Each {@code true} counts as {@linkplain #reached
   * reached} under the name, and as a fault, so shrinking shows whether a failure needs it. Outside
   * the steps of a simulation the result is always false.
   *
   * @param probability the fraction of the calls that return true where the name is enabled
   * @throws IllegalArgumentException if the probability is not from 0 to 1
   */
  @API(status = API.Status.EXPERIMENTAL)
  public static boolean sometimes(String name, double probability) {
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException(
          "the probability of '%s' is %s: give a fraction from 0 to 1"
              .formatted(name, probability));
    }
    Loop running = Loop.running();
    return running != null && running.takesRarePath(name, probability);
  }

  /** Returns how often this run has reached the situation. */
  public long timesReached(String name) {
    return runLog.timesReached().getOrDefault(name, 0L);
  }

  /** Fails the run unless it has reached each of these situations. */
  public Simulation mustReach(String... names) {
    for (String name : names) {
      if (timesReached(name) == 0) {
        throw failure("'%s' was not reached; reached were %s", name, runLog.timesReached());
      }
    }
    return this;
  }

  /**
   * Schedules an action, such as a fault, a check or a message. With a delay of zero it runs in
   * random order among the steps that are due now.
   */
  public Simulation after(Duration delay, Runnable action) {
    Task task = new Task(context.world(), "world", "action", action);
    if (delay.isZero()) {
      loop().submit(task);
    } else {
      loop().at(loop().nanos() + delay.toNanos(), task);
    }
    return this;
  }

  /** Starts injecting faults. */
  public Simulation nemesis(Nemesis nemesis) {
    return nemesis(nemesis, Set.of());
  }

  /**
   * Starts a nemesis that also injects these faults, as often and as long as its own.
   *
   * @throws IllegalArgumentException if a fault can never occur because no node may stop or lose
   *     data, which is the default for one or two nodes
   */
  public Simulation nemesis(Nemesis nemesis, Set<EnvironmentFault> more) {
    var injector = new FaultInjector(nemesis, this);
    injector.begin(more);
    nemeses.add(injector);
    return this;
  }

  /** Runs until every nemesis has ended, undone its faults and restarted all nodes. */
  public Simulation runUntilFaultsEnd() {
    // Each nemesis has scheduled its own end.
    List.copyOf(nemeses).forEach(nemesis -> stepper.runUntil(Long.MAX_VALUE, nemesis::isOver));
    return this;
  }

  /**
   * Returns whether the workload should pause, as it must during {@link
   * EnvironmentFault#IDLE_PERIOD} and the other long faults.
   */
  public boolean isIdle() {
    return nemeses.stream().anyMatch(FaultInjector::isSuspended);
  }

  /** Returns the nodes that have lost data through an {@link EnvironmentFault}, at any time. */
  public Set<NodeId> damagedNodes() {
    return executor.damagedNodes();
  }

  /**
   * Adds a condition of full health, such as "every replica has caught up". Unlike an invariant, it
   * may be false during faults; {@link #awaitHealth} checks it.
   */
  public Simulation healthCheck(String name, BooleanSupplier condition) {
    health.add(name, condition);
    return this;
  }

  /**
   * Runs until all health checks hold at the same time. They are evaluated every 100 ms.
   *
   * @throws SimulationFailure after the timeout, naming those that are false
   */
  public Simulation awaitHealth(Duration timeout) {
    health.awaitHealth(timeout);
    return this;
  }

  /**
   * Runs until no node uses more disk space than it may. Derive the limit from the live data to
   * check that garbage is collected.
   *
   * @throws SimulationFailure after the timeout, naming the nodes that use more
   */
  public Simulation awaitDiskUseWithin(Duration timeout, ToLongFunction<SimulatedNode> maxBytes) {
    health.awaitDiskUse(timeout, maxBytes);
    return this;
  }

  /** Runs for the given simulated time. */
  public Simulation runFor(Duration time) {
    runUntil(time, () -> false);
    return this;
  }

  /**
   * Moves the calendar of all nodes, and runs the sleeps, waits, retries, deadlines, delayed jobs
   * and schedules that fall due, in order. Unlike {@link #runFor}, it costs nothing for the time in
   * between. {@link #time}, the nodes' clocks, leases and timeouts advance only while that work
   * runs.
   */
  public Simulation skip(Duration time) {
    new Skipping(this).skip(time);
    return this;
  }

  /**
   * Runs until the condition holds.
   *
   * @return false if it did not hold within the limit
   */
  public boolean runUntil(Duration limit, BooleanSupplier condition) {
    return stepper.runUntil(loop().nanos() + limit.toNanos(), condition);
  }

  /** Runs until the condition holds, and fails the run if it does not within the given time. */
  public Simulation eventually(Duration within, String name, BooleanSupplier condition) {
    if (!runUntil(within, condition)) {
      throw failure("'%s' did not happen within %s", name, within);
    }
    return this;
  }

  /** Stops all nodes and releases the run's resources. */
  @Override
  public void close() {
    stepper.close();
    nodes().stream().filter(SimulatedNode::isUp).forEach(node -> node.incarnation().die());
    loop().leave();
    database().dropSql();
  }

  // For the other classes of this package.

  RunContext context() {
    return context;
  }

  SimulationBuilder settings() {
    return context.settings();
  }

  Loop loop() {
    return context.loop();
  }

  Seeds seeds() {
    return context.seeds();
  }

  RunLog runLog() {
    return runLog;
  }

  FaultExecutor executor() {
    return executor;
  }

  List<FaultInjector> nemeses() {
    return nemeses;
  }

  HealthChecks health() {
    return health;
  }

  FaultLog faultLog() {
    return faultLog;
  }

  Directory directory() {
    return directory;
  }

  NodeRegistry registry() {
    return nodes;
  }

  /** Returns a failure that the test has noticed, and that describes the run's current state. */
  SimulationFailure failure(String format, Object... values) {
    return SimulationFailure.of(this, Reason.of(format.formatted(values), false), null);
  }

  private Optional<Incarnation> incarnationOf(NodeId id) {
    return Optional.of(nodes.withId(id))
        .filter(SimulatedNode::isUp)
        .map(SimulatedNode::incarnation);
  }
}
