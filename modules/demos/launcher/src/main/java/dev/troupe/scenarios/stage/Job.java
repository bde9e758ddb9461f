package dev.troupe.scenarios.stage;

import com.typesafe.config.ConfigFactory;
import dev.troupe.checkers.Checker;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.run.Clients;
import dev.troupe.harness.script.Vocabulary;
import dev.troupe.harness.script.Workload.Setting;
import dev.troupe.node.Roles;
import dev.troupe.simulation.fault.UserCodeFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The definition of a workload, which a script names as {@code workload.kind}: its nodes, clients,
 * twins, checkers and metrics. A job is configured once through its fluent setters, and then only
 * read.
 */
public final class Job {

  /**
   * A variant of the job that lacks exactly one pattern.
   *
   * @param roles what its nodes run
   * @param settings the settings that differ, by path
   * @param difference a description of what it lacks
   */
  public record Twin(Roles roles, Map<String, Object> settings, String difference) {}

  private final String name;
  private final Function<ClientContext, Clients> clients;
  private final SortedMap<String, Setting> settings = new TreeMap<>();
  private final SortedMap<String, Function<List<String>, Object>> nodeSettings = new TreeMap<>();
  private final SortedMap<String, Twin> twins = new TreeMap<>();
  private final Map<String, ToLongFunction<Recording>> reached = new LinkedHashMap<>();
  private Optional<String> group = Optional.empty();
  private int fewest = 1;
  private String[] hosted = {};
  private List<NodeSpec> others = List.of();
  private Roles roles = NodeProgram.STANDARD.roles();
  private boolean inCluster;
  private Optional<String> schema = Optional.empty();
  private boolean hasLocalDatabases;
  private final List<Class<? extends Throwable>> allowedFailures = new ArrayList<>();
  private Duration slack = Duration.ZERO;
  private final List<Checker> checkers = new ArrayList<>();
  private List<String> tracePoints = List.of();
  private Function<Recording, Map<String, Number>> figures = run -> Map.of();
  private List<UserCodeFault> userCodeFaults = List.of();
  private Function<Recording, List<String>> story = run -> List.of();
  private Marks marks = Marks.GENERAL;
  private Optional<HostedApplication> application = Optional.empty();
  private List<String> expectations = List.of();

  /**
   * @param name the workload's name in scripts
   * @param clients creates the clients and observers when the nodes are ready
   */
  public Job(String name, Function<ClientContext, Clients> clients) {
    this.name = name;
    this.clients = clients;
  }

  /** Adds workload settings that a script can use. */
  public Job settings(Map<String, Setting> some) {
    settings.putAll(some);
    return this;
  }

  /**
   * Sets the Raft group that {@code leader} and {@code followers} refer to in a script. The clients
   * start once it has a leader.
   */
  public Job group(String name) {
    group = Optional.of(name);
    return this;
  }

  /** Sets the smallest useful number of nodes, for shrinking; default 1. */
  public Job fewest(int contenders) {
    fewest = contenders;
    return this;
  }

  /** Sets the roles of {@code node-1} to {@code node-N}. */
  public Job hosting(String... roles) {
    hosted = roles;
    return this;
  }

  /** Sets the additional nodes, whose number is fixed. */
  public Job others(List<NodeSpec> nodes) {
    others = nodes;
    return this;
  }

  /** Adds a setting for every node. */
  public Job nodeSetting(String path, Object value) {
    return nodeSetting(path, nodes -> value);
  }

  /** Adds a setting whose value depends on the ids of all nodes. */
  public Job nodeSetting(String path, Function<List<String>, Object> value) {
    nodeSettings.put(path, value);
    return this;
  }

  /** Adds the settings of a file on the class path. */
  public Job including(String resource) {
    ConfigFactory.parseResources(resource)
        .entrySet()
        .forEach(it -> nodeSetting(it.getKey(), it.getValue().unwrapped()));
    return this;
  }

  /**
   * Delays the split brain resolver by 60 s, so that short faults down no node. For jobs that are
   * not about Pekko's cluster membership.
   */
  public Job keepingMembers() {
    return nodeSetting("pekko.cluster.split-brain-resolver.stable-after", "60s")
        .nodeSetting("pekko.cluster.split-brain-resolver.down-all-when-unstable", "off");
  }

  /**
   * Makes the nodes form a Pekko cluster in the simulation too. The clients start when all nodes
   * are members.
   *
   * <p>The resolver keeps the side with more than half of all nodes. Pekko's {@code keep-majority}
   * counts only the members that a side knows, so if a node restarts just as the network is
   * partitioned, both sides may consider themselves the majority.
   *
   * <p>If no side has a quorum, all nodes exit, one after the other. The restarted nodes wait long
   * enough for the last one to exit before they bootstrap a new cluster.
   */
  public Job inCluster() {
    inCluster = true;
    String resolver = "pekko.cluster.split-brain-resolver.";
    return nodeSetting("pekko.cluster.seed-node-timeout", "15s")
        .nodeSetting(resolver + "active-strategy", "static-quorum")
        .nodeSetting(resolver + "static-quorum.quorum-size", nodes -> nodes.size() / 2 + 1);
  }

  /** Nodes that share a machine elect no leaders of replicated logs needlessly. */
  public Job electingRarely() {
    String log = "troupe.replicated-log.";
    return nodeSetting(log + "heartbeat-interval", "300ms")
        .nodeSetting(log + "min-election-timeout", "1500ms")
        .nodeSetting(log + "max-election-timeout", "2500ms")
        .nodeSetting(log + "lease", "1200ms");
  }

  /**
   * Its nodes share a database, whose URL is {@code troupe.scenario.database}.
   *
   * @param sql what is in it at first
   */
  public Job sharing(String sql) {
    schema = Optional.of(sql);
    return this;
  }

  /** Its nodes keep a database in their data folders. Simulated nodes get one in memory instead. */
  public Job withLocalDatabases() {
    hasLocalDatabases = true;
    return this;
  }

  /** Lets the actors of simulated nodes fail with this exception, without failing the run. */
  public Job allowingFailure(Class<? extends Throwable> type) {
    allowedFailures.add(type);
    return this;
  }

  /** Sets the roles that the nodes run; by default the standard ones. */
  public Job running(Roles pattern) {
    roles = pattern;
    return this;
  }

  /** By how much later than promised things may be where nodes share a machine; default nothing. */
  public Job slack(Duration shared) {
    slack = shared;
    return this;
  }

  /**
   * Nodes that lack a pattern.
   *
   * @param difference in words: what they lack
   */
  public Job twin(String pattern, String difference, Roles naive) {
    twins.put(pattern, new Twin(naive, Map.of(), difference));
    return this;
  }

  /** Adds a twin that runs the roles set so far, with one setting that disables a pattern. */
  public Job twin(String pattern, String difference, String path, Object value) {
    twins.put(pattern, new Twin(roles, Map.of(path, value), difference));
    return this;
  }

  /** Adds checkers for the job's histories. */
  public Job checkedBy(Checker... some) {
    checkers.addAll(List.of(some));
    return this;
  }

  /** A condition: counts how often it was met since the clients began. */
  public Job reached(String condition, ToLongFunction<Recording> times) {
    reached.put(condition, times);
    return this;
  }

  /** Sets the trace events that can trigger a fault, the most informative first. */
  public Job tracePoints(String... events) {
    tracePoints = List.of(events);
    return this;
  }

  /**
   * Declares how a script can make the nodes' {@link ApplicationCode} fail; by default, not at all.
   */
  public Job userCodeFaults(UserCodeFault... supported) {
    userCodeFaults = List.of(supported);
    return this;
  }

  public List<UserCodeFault> userCodeFaults() {
    return userCodeFaults;
  }

  /** Sets the run's metrics. Each name includes its unit. */
  public Job figures(Function<Recording, Map<String, Number>> measured) {
    figures = measured;
    return this;
  }

  /** Sets the plain lines that describe what happened in a run; by default there are none. */
  public Job story(Function<Recording, List<String>> lines) {
    story = lines;
    return this;
  }

  /** Sets how the report draws trace events; by default, only the general ones. */
  public Job marks(Marks drawn) {
    marks = drawn;
    return this;
  }

  /**
   * Makes the nodes run an application.
   *
   * @param checks the names of the checks that the job's clients evaluate
   */
  public Job application(HostedApplication hosted, List<String> checks) {
    application = Optional.of(hosted);
    expectations = List.copyOf(checks);
    return this;
  }

  public Optional<HostedApplication> application() {
    return application;
  }

  /** Returns whether scripts name it by a user's class. */
  public boolean isUsers() {
    return Vocabulary.isClass(name);
  }

  /** Returns what its runs check, in reports. */
  public String subject() {
    return isUsers() ? "application" : "pattern";
  }

  /** Returns the names of all checks that a script can expect. */
  public List<String> checks() {
    return Stream.concat(expectations.stream(), checkers.stream().map(Checker::name)).toList();
  }

  public String name() {
    return name;
  }

  public SortedMap<String, Setting> settings() {
    return Collections.unmodifiableSortedMap(settings);
  }

  public Optional<String> group() {
    return group;
  }

  public int fewest() {
    return fewest;
  }

  /**
   * Returns {@code node-1} to {@code node-N} and then the others, in the order of the report's
   * lanes.
   */
  public List<NodeSpec> nodes(int contenders) {
    var nodes = new ArrayList<>(NodeSpec.several(contenders, hosted));
    nodes.addAll(others);
    return nodes;
  }

  public List<NodeSpec> others() {
    return others;
  }

  public Map<String, Object> nodeSettings(List<NodeSpec> nodes) {
    var ids = nodes.stream().map(NodeSpec::id).toList();
    var settings = new TreeMap<String, Object>();
    nodeSettings.forEach((path, value) -> settings.put(path, value.apply(ids)));
    return settings;
  }

  /** Whether simulated nodes form a Pekko cluster. */
  public boolean isInCluster() {
    return inCluster;
  }

  /** Returns the schema of the nodes' shared database, if they have one. */
  public Optional<String> schema() {
    return schema;
  }

  boolean hasLocalDatabases() {
    return hasLocalDatabases;
  }

  List<Class<? extends Throwable>> allowedFailures() {
    return Collections.unmodifiableList(allowedFailures);
  }

  public Roles roles() {
    return roles;
  }

  public Duration slack() {
    return slack;
  }

  public SortedMap<String, Twin> twins() {
    return Collections.unmodifiableSortedMap(twins);
  }

  public List<Checker> checkers() {
    return Collections.unmodifiableList(checkers);
  }

  public Map<String, ToLongFunction<Recording>> reached() {
    return Collections.unmodifiableMap(reached);
  }

  public List<String> tracePoints() {
    return tracePoints;
  }

  public Map<String, Number> figures(Recording recording) {
    return figures.apply(recording);
  }

  public List<String> story(Recording recording) {
    return story.apply(recording);
  }

  public Marks marks() {
    return marks;
  }

  public Clients clients(ClientContext context) {
    return clients.apply(context);
  }
}
