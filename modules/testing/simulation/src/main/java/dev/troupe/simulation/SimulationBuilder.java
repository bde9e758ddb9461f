package dev.troupe.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.simulation.disk.DiskSettings;
import dev.troupe.simulation.network.LinkSettings;
import dev.troupe.simulation.network.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apiguardian.api.API;

/** Configures a simulation, which {@link #start()} then starts. */
public final class SimulationBuilder {

  final long seed;
  final Map<NodeId, Function<NodeContext, Behavior<?>>> guardians = new LinkedHashMap<>();
  final List<Map.Entry<NodeId, String>> nodeConfigs = new ArrayList<>();
  final List<String> virtualised = new ArrayList<>();
  final List<Class<? extends Throwable>> allowedFailures = new ArrayList<>();
  final Set<String> clients = new TreeSet<>();
  final Set<Check> checks = Check.defaults();
  final List<String> settingsChanges = new ArrayList<>();
  OptionalInt maxDamagedNodes = OptionalInt.empty();
  Optional<List<String>> sqlScripts = Optional.empty();
  boolean hasInstantTestDiskAccess;
  boolean runsWholeApplication;
  boolean isRecorded;

  /** Replaces the settings of the class path. */
  Optional<Config> application = Optional.empty();

  Duration idlePeriod = Duration.ofHours(1);
  Duration longAbsence = Duration.ofDays(2);
  Consumer<TraceEvent> onEvent = event -> {};
  BiConsumer<SimulatedNode, String> onExit = (node, why) -> {};
  LinkSettings links = LinkSettings.LOCAL_NETWORK;
  Messages messages = Messages.SERIALIZED;
  DiskSettings disks = DiskSettings.SOLID_STATE;
  Config config = ConfigFactory.empty();
  Duration blockedAfter = Duration.ofSeconds(10);
  Duration deathNoticedAfter = Duration.ofSeconds(5);

  SimulationBuilder(long seed) {
    this.seed = seed;
  }

  /**
   * Adds nodes {@code n1}, {@code n2} and so on.
   *
   * @param guardian creates a node's root behavior, at the first start and at every restart
   */
  public SimulationBuilder nodes(int count, Function<NodeContext, Behavior<?>> guardian) {
    for (int i = 1; i <= count; i++) {
      node("n" + i, guardian);
    }
    return this;
  }

  /**
   * Adds a node.
   *
   * @throws IllegalArgumentException if a node with this id exists
   */
  public SimulationBuilder node(String id, Function<NodeContext, Behavior<?>> guardian) {
    if (guardians.putIfAbsent(new NodeId(id), guardian) != null) {
      throw new IllegalArgumentException("there are two nodes '" + id + "': give each an id");
    }
    return this;
  }

  /**
   * Adds a node that runs the workload. A nemesis disturbs its links, but not its process, disk or
   * clocks (except for {@link EnvironmentFault#LONG_OUTAGE}), and does not count it towards a
   * minority.
   *
   * @throws IllegalArgumentException if a node with this id exists
   */
  public SimulationBuilder client(String id, Function<NodeContext, Behavior<?>> guardian) {
    node(id, guardian);
    clients.add(id);
    return this;
  }

  /** Turns checks on. */
  public SimulationBuilder check(Check... on) {
    checks.addAll(List.of(on));
    return this;
  }

  /** Turns a check off, for a test that violates it on purpose. */
  public SimulationBuilder withoutCheck(Check off) {
    checks.remove(off);
    return this;
  }

  /**
   * Adds the changes that {@link EnvironmentFault#CHANGED_SETTINGS} deploys, in this order. To
   * simulate new code, let the guardian read a version from its configuration.
   *
   * @param hocon each overrides the settings that the nodes have by then
   */
  public SimulationBuilder settingsChanges(String... hocon) {
    settingsChanges.addAll(List.of(hocon));
    return this;
  }

  /**
   * Sets how many distinct nodes may lose data through an {@link EnvironmentFault} in the whole
   * run. The default is a minority of the nodes that are not clients.
   */
  public SimulationBuilder maxDamagedNodes(int count) {
    maxDamagedNodes = OptionalInt.of(count);
    return this;
  }

  /** Sets how long {@link EnvironmentFault#IDLE_PERIOD} lasts; default 1 hour. */
  public SimulationBuilder idlePeriod(Duration time) {
    idlePeriod = time;
    return this;
  }

  /**
   * Sets how long {@link EnvironmentFault#LONG_ABSENCE} lasts; default 2 days. The other nodes keep
   * running their timers, so shorten it for protocols with frequent heartbeats.
   */
  public SimulationBuilder longAbsence(Duration time) {
    longAbsence = time;
    return this;
  }

  /** Sets the initial settings of all links; default {@link LinkSettings#LOCAL_NETWORK}. */
  public SimulationBuilder links(LinkSettings settings) {
    links = settings;
    return this;
  }

  /** Sets how messages pass between nodes; default {@link Messages#SERIALIZED}. */
  public SimulationBuilder messages(Messages how) {
    messages = how;
    return this;
  }

  /** Sets the initial settings of all disks; default {@link DiskSettings#SOLID_STATE}. */
  public SimulationBuilder disks(DiskSettings settings) {
    disks = settings;
    return this;
  }

  /**
   * Lets the test itself read and write a node's files in no time. Otherwise the latency of such
   * access, which belongs to no step, is added to every later step of all nodes. That remains the
   * default only so that the seeds of existing tests keep their traces.
   */
  public SimulationBuilder instantTestDiskAccess() {
    hasInstantTestDiskAccess = true;
    return this;
  }

  /**
   * Adds HOCON settings for the nodes' ActorSystems. They override those of the class path, after
   * its substitutions are resolved: a key that is a copy of another keeps its value. Pekko's log is
   * off unless {@code pekko.loglevel} is set here or as a system property.
   */
  public SimulationBuilder config(String hocon) {
    config = ConfigFactory.parseString(hocon).withFallback(config);
    return this;
  }

  /**
   * Adds HOCON settings for one node, such as its data center, as {@link SimulatedNode#configure}
   * does later. They override those of {@link #config}.
   *
   * @throws IllegalArgumentException if the node has not been added yet
   */
  public SimulationBuilder nodeConfig(String id, String hocon) {
    if (!guardians.containsKey(new NodeId(id))) {
      throw new IllegalArgumentException(
          "no node '%s'; there are %s: add the node before its settings"
              .formatted(id, guardians.keySet()));
    }
    nodeConfigs.add(Map.entry(new NodeId(id), hocon));
    return this;
  }

  /** Sets {@code pekko.cluster.roles} of one node; see {@link #nodeConfig}. */
  public SimulationBuilder roles(String id, String... roles) {
    return nodeConfig(
        id, "pekko.cluster.roles = " + Stream.of(roles).map(ConfigUtil::quoteString).toList());
  }

  /**
   * Lets classes in these packages and their subpackages use system time and randomness ({@code
   * System.nanoTime}, {@code new Random()}). They get simulated values instead of failing the run.
   */
  public SimulationBuilder virtualise(String... packages) {
    virtualised.addAll(List.of(packages));
    return this;
  }

  /**
   * Allows exceptions of this class to stop actors, whether thrown directly or as a cause. Any
   * other exception fails the run unless a supervisor restarts or resumes the actor, because the
   * system would otherwise continue with a part missing.
   */
  public SimulationBuilder allowFailure(Class<? extends Throwable> type) {
    allowedFailures.add(type);
    return this;
  }

  /**
   * Sets how long a step may wait or compute before it counts as blocked, in real time; default 10
   * s.
   */
  public SimulationBuilder blockedAfter(Duration limit) {
    blockedAfter = limit;
    return this;
  }

  /**
   * Sets the simulated time after which death watch reports the actors of a crashed node, as a
   * cluster's failure detector and downing would; default 5 s. A restart of the node is noticed at
   * once. The notification travels like a message, so a partition delays it.
   */
  public SimulationBuilder deathNoticedAfter(Duration time) {
    deathNoticedAfter = time;
    return this;
  }

  /**
   * Adds a listener for the events of {@code NodeContext.trace()}. It runs in the step that reports
   * the event.
   */
  public SimulationBuilder onEvent(Consumer<TraceEvent> listener) {
    onEvent = onEvent.andThen(listener);
    return this;
  }

  /**
   * Adds a listener for nodes that exit on their own, because their guardian stopped or their
   * journal failed. It receives the node and the reason. The node stays down until it is restarted.
   */
  public SimulationBuilder onExit(BiConsumer<SimulatedNode, String> supervisor) {
    onExit = onExit.andThen(supervisor);
    return this;
  }

  /**
   * Gives the run an SQL database of its own: in-memory H2 in PostgreSQL mode, which must be on the
   * class path. Every connection that a node gets from {@code DriverManager} or HikariCP leads
   * there, whatever its URL, and Pekko Projections uses its H2 dialect. Upserts, {@code RETURNING},
   * {@code jsonb} and {@code timestamptz} are translated. A statement takes no simulated time.
   *
   * <p>The translation covers {@code ON CONFLICT (columns)}, {@code CREATE INDEX CONCURRENTLY} and
   * intervals such as {@code interval '1 day'}. Test SQL beyond these limits against a real
   * database:
   *
   * <ul>
   *   <li>As in PostgreSQL, an upsert needs a unique index on its columns, and a failed statement
   *       aborts its transaction.
   *   <li>An upsert must have distinct keys, must not use {@code DEFAULT}, and may have parameters
   *       only in {@code VALUES}. {@code excluded} has only the columns that the statement lists.
   *   <li>{@code RETURNING} takes column names without a table name.
   *   <li>The operators of {@code jsonb}, partial indexes, {@code text[]}, extensions and most of
   *       the {@code pg_} functions are not supported.
   * </ul>
   *
   * <p>Other connection pools start threads, which fails the run. The test reads the tables through
   * {@code sim.database().connect()}. While that database is stopped or partitioned, nodes get no
   * new connection.
   *
   * @param scripts resources on the class path that create the tables
   */
  @API(status = API.Status.EXPERIMENTAL)
  public SimulationBuilder sqlDatabase(String... scripts) {
    sqlScripts = Optional.of(List.of(scripts));
    return config("pekko.projection.jdbc.dialect = h2-dialect");
  }

  /** Starts all nodes at time zero. */
  public Simulation start() {
    if (guardians.isEmpty()) {
      throw new IllegalStateException("the simulation has no nodes: add some with nodes(...)");
    }
    return new Simulation(this);
  }
}
