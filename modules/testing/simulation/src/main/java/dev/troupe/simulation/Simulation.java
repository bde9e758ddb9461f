package dev.troupe.simulation;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.SimulationFailure.Reason;
import dev.troupe.simulation.database.DatabaseSetup;
import dev.troupe.simulation.database.SimulatedDatabase;
import dev.troupe.simulation.explain.FaultShrinker.Plan;
import dev.troupe.simulation.explain.Recorder;
import dev.troupe.simulation.guard.Guard;
import dev.troupe.simulation.guard.Watchdog;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.Problem;
import dev.troupe.simulation.kernel.RunTrace;
import dev.troupe.simulation.kernel.Seeds;
import dev.troupe.simulation.kernel.Task;
import dev.troupe.simulation.kernel.World;
import dev.troupe.simulation.network.Network;
import dev.troupe.simulation.pekko.ActorRecorder;
import dev.troupe.simulation.pekko.Checks;
import dev.troupe.simulation.pekko.Incarnation;
import dev.troupe.simulation.pekko.SharedState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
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
  private static final Duration WHILE_DEBUGGING = Duration.ofDays(1);

  private final SimulationBuilder settings;
  private final Attempt attempt;
  private final Recorder recorder; // null unless the run is recorded
  private final FaultLog faultLog;
  private final Seeds seeds;
  private final RunTrace trace = new RunTrace();
  private final Loop loop;
  private final World world;
  private final Directory directory;
  private final SharedState sharedState;
  private final Network network;
  private final SimulatedCluster cluster; // null without Pekko Cluster
  private final Watchdog watchdog;
  private final NodeRegistry nodes;
  private final Invariants invariants = new Invariants(this);
  private final HealthChecks health = new HealthChecks(this);
  private final List<FaultInjector> injectors = new ArrayList<>();
  private final Set<String> activeEnvironmentFaults = new HashSet<>(); // never iterated
  private final Set<NodeId> damaged = new LinkedHashSet<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private final List<String> log = new ArrayList<>();
  private final Map<String, Long> reached = new TreeMap<>();

  Simulation(SimulationBuilder settings) {
    Guard.install();
    this.settings = settings;
    attempt = Attempt.current(settings.seed);
    attempt.focusOn(this);
    seeds = new Seeds(settings.seed).varied(attempt.plan().map(Plan::schedule).orElse(0));
    loop = new Loop(seeds.stream("schedule"), trace);
    recorder = attempt.isRecorded() ? new Recorder(loop) : null;
    faultLog = new FaultLog(this, attempt, recorder);
    loop.observe(recorder);
    loop.breakAt(attempt.breakAt());
    loop.decideRarePathsBy(faultLog::takesRarePath);
    loop.virtualise(settings.virtualised);
    loop.spendOnlyInSteps(settings.hasInstantTestDiskAccess);
    world = new World(loop, seeds.stream("world"));
    var database = new DatabaseSetup(loop, world, seeds.stream("database"));
    var checks =
        new Checks(
            settings.checks.contains(Check.READ_BACK),
            settings.checks.contains(Check.CHILDREN_WATCHED),
            settings.checks.contains(Check.FRAME_SIZE),
            settings.checks.contains(Check.TIMER_LIMIT));
    sharedState = new SharedState(settings.messages, settings.allowedFailures, checks, database);
    if (recorder != null) {
      sharedState.recordWith(new ActorRecorder(loop, recorder));
    }
    network =
        new Network(
            loop, world, seeds, settings.links, settings.guardians.keySet(), this::incarnationOf);
    directory = new Directory(this);
    watchdog = new Watchdog(loop, attempt.breakAt() == 0 ? settings.blockedAfter : WHILE_DEBUGGING);
    nodes = new NodeRegistry(this, settings);
    database.useFor(nodes.common());
    cluster = nodes.isCluster() ? new SimulatedCluster(this, sharedState.locations()) : null;
    guarded(
        () -> {
          nodes().forEach(SimulatedNode::start);
          return true;
        });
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
    fault("add", id);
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
    return sharedState.database().database();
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

  boolean isCluster() {
    return cluster != null;
  }

  /** Returns the trace of all steps so far. */
  public RunTrace trace() {
    return trace;
  }

  /** Returns the events that the nodes reported to {@code NodeContext.trace()}, in order. */
  public List<TraceEvent> events() {
    return List.copyOf(events);
  }

  /**
   * Returns the lines that {@code Monitoring} would log through SLF4J on real nodes, in order. Each
   * starts with the simulated time in seconds, the node and the level.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public List<String> log() {
    return List.copyOf(log);
  }

  void log(NodeId node, String level, String line) {
    log.add(
        String.format(Locale.ROOT, "%7.3f %s %-5s %s", time().toMillis() / 1e3, node, level, line));
  }

  public long seed() {
    return settings.seed;
  }

  /** Returns the time since the start. */
  public Duration time() {
    return Duration.ofNanos(loop.nanos());
  }

  /** Returns the true wall-clock time. A node's own clock can differ. */
  public Instant instant() {
    return Instant.ofEpochMilli(Loop.EPOCH_MILLIS).plusNanos(loop.nanos());
  }

  /** Returns the number of steps so far. */
  public long steps() {
    return loop.steps();
  }

  /**
   * Adds an invariant, which is checked after every step. It fails by returning false or throwing
   * an {@link AssertionError}.
   */
  public Simulation always(String name, BooleanSupplier holds) {
    invariants.add(name, holds);
    return this;
  }

  /**
   * Records that a situation of interest occurred, for example that two leaders overlapped. Events
   * of {@code NodeContext.trace()} are recorded under their names as well. A check that never met
   * its situation proves nothing, so require it with {@link #mustReach} or {@link Sweep#mustReach}.
   * The idea comes from Antithesis's "sometimes" assertions and FoundationDB's code probes.
   */
  public Simulation reached(String name) {
    reached.merge(name, 1L, Long::sum);
    attempt.reached().add(name);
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
    return reached.getOrDefault(name, 0L);
  }

  /** Fails the run unless it has reached each of these situations. */
  public Simulation mustReach(String... names) {
    for (String name : names) {
      if (timesReached(name) == 0) {
        throw failure("'%s' was not reached; reached were %s".formatted(name, reached), null);
      }
    }
    return this;
  }

  /**
   * Schedules an action, such as a fault, a check or a message. With a delay of zero it runs in
   * random order among the steps that are due now.
   */
  public Simulation after(Duration delay, Runnable action) {
    Task task = new Task(world, "world", "action", action);
    if (delay.isZero()) {
      loop.submit(task);
    } else {
      loop.at(loop.nanos() + delay.toNanos(), task);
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
    injectors.add(injector);
    return this;
  }

  /** Runs until every nemesis has ended, undone its faults and restarted all nodes. */
  public Simulation runUntilFaultsEnd() {
    for (FaultInjector injector : List.copyOf(injectors)) {
      while (!injector.isOver() && step(Long.MAX_VALUE)) {
        // The injector has scheduled its own end.
      }
    }
    return this;
  }

  /**
   * Returns whether the workload should pause, as it must during {@link
   * EnvironmentFault#IDLE_PERIOD} and the other long faults.
   */
  public boolean isIdle() {
    return injectors.stream().anyMatch(FaultInjector::isSuspended);
  }

  /** Returns the nodes that have lost data through an {@link EnvironmentFault}, at any time. */
  public Set<NodeId> damagedNodes() {
    return Collections.unmodifiableSet(damaged);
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
    long limit = loop.nanos() + time.toNanos();
    while (step(limit)) {
      // Each step advances the run.
    }
    return this;
  }

  /**
   * Runs until the condition holds.
   *
   * @return false if it did not hold within the limit
   */
  public boolean runUntil(Duration limit, BooleanSupplier condition) {
    long end = loop.nanos() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (!step(end)) {
        return condition.getAsBoolean();
      }
    }
    return true;
  }

  /** Runs until the condition holds, and fails the run if it does not within the given time. */
  public Simulation eventually(Duration within, String name, BooleanSupplier condition) {
    if (!runUntil(within, condition)) {
      throw failure("'%s' did not happen within %s".formatted(name, within), null);
    }
    return this;
  }

  private boolean step(long limit) {
    attempt.step();
    boolean more = guarded(() -> loop.step(limit));
    invariants.check();
    return more;
  }

  /** A problem that the loop has recorded takes precedence, since it caused any later exception. */
  private boolean guarded(BooleanSupplier action) {
    try {
      boolean result = action.getAsBoolean();
      throwProblem();
      return result;
    } catch (SimulationFailure known) {
      throw known;
    } catch (Throwable thrown) { // Scala throws undeclared checked exceptions
      throwProblem();
      throw SimulationFailure.of(this, Reason.of("a step threw " + thrown, true), thrown);
    }
  }

  private void throwProblem() {
    Problem problem = loop.problem();
    if (problem != null) {
      Thread.interrupted(); // clears the watchdog's interrupt, if any
      throw SimulationFailure.of(this, Reason.of(problem.getMessage(), true), problem.getCause());
    }
  }

  private SimulationFailure failure(String what, Throwable cause) {
    return SimulationFailure.of(this, what, cause);
  }

  /** Stops all nodes and releases the run's resources. */
  @Override
  public void close() {
    watchdog.close();
    nodes().stream().filter(SimulatedNode::isUp).forEach(node -> node.incarnation().die());
    loop.leave();
  }

  // For the other classes of this package.

  SimulationBuilder settings() {
    return settings;
  }

  boolean isClient(SimulatedNode node) {
    return settings.clients.contains(node.id().name());
  }

  /** The nodes that are not clients. */
  List<SimulatedNode> servers() {
    return nodes().stream().filter(node -> !isClient(node)).toList();
  }

  Set<String> activeEnvironmentFaults() {
    return activeEnvironmentFaults;
  }

  void suspendFaults(Duration time) {
    injectors.forEach(injector -> injector.suspend(time));
  }

  void damaged(SimulatedNode node) {
    damaged.add(node.id());
  }

  Seeds seeds() {
    return seeds;
  }

  /** Returns a random stream for choosing faults, which is the same in every schedule. */
  RandomGenerator faultStream(String name) {
    return new Seeds(settings.seed).stream("faults/" + name);
  }

  FaultLog faultLog() {
    return faultLog;
  }

  Attempt attempt() {
    return attempt;
  }

  Recorder recorder() {
    return recorder;
  }

  Loop loop() {
    return loop;
  }

  Directory directory() {
    return directory;
  }

  SharedState sharedState() {
    return sharedState;
  }

  NodeRegistry registry() {
    return nodes;
  }

  private Optional<Incarnation> incarnationOf(NodeId id) {
    return Optional.of(nodes.withId(id))
        .filter(SimulatedNode::isUp)
        .map(SimulatedNode::incarnation);
  }

  /** Records a fault in the trace and as reached, so that a test can require it. */
  void fault(String kind, String what) {
    loop.note("fault", kind, what);
    reached(kind);
  }

  void exited(SimulatedNode node, String reason) {
    fault("ended", reason);
    if (recorder != null) {
      recorder.exited(node.id().name(), reason);
    }
  }

  void afterDeath(Incarnation dead) {
    after(settings.deathNoticedAfter, dead::notifyWatchers);
  }

  void report(SimulatedNode node, String what, Object... details) {
    reached(what);
    TraceEvent event =
        TraceEvent.of(node.clocks().wallNanos() / 1_000, node.id().name(), what, details);
    loop.note("event", what, Arrays.toString(details));
    events.add(event);
    settings.onEvent.accept(event);
  }
}
