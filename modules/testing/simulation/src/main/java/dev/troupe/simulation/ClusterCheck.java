package dev.troupe.simulation;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.SettingsException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apiguardian.api.API;

/**
 * Checks a Pekko Cluster application, with the {@code application.conf} on the class path, under a
 * standard series of failures and operations. Not thread-safe.
 *
 * <pre>{@code
 * @SimulationTest(seeds = 10)
 * void survivesProduction(long seed) {
 *   ClusterCheck.of(node -> Bank.guardian()).workload(List.of("a1", "a2"), Bank::deposit).run(seed);
 * }
 * }</pre>
 *
 * <p>A node that exits is restarted, as by Kubernetes. At all times there must be one cluster, one
 * instance of each singleton and entity, and one writer per persistence id. After each {@link
 * ClusterStage} the application must regain full health. At the end there must be a minute in which
 * nothing fails, not even what is retried, and projections must have caught up. A sweep shrinks a
 * failure to the stages that it needs. A pass prints what it covered.
 *
 * <p>A substitute keeps the weaknesses of the original: a store on a node's disk stays there, and
 * the seed nodes keep their number. All packages get simulated time and randomness.
 *
 * <ul>
 *   <li>The simulated database replaces a journal, snapshot store or state store in a database, and
 *       stands in if none is set. LevelDB and the local snapshot store stay on each node's disk. A
 *       journal in memory, or a plugin id that does not exist, fails the check.
 *   <li>If the settings do not say how nodes find each other, there are three seed nodes. Cluster
 *       Bootstrap needs a discovery method, and then finds every running node. So the check passes
 *       a single required contact point, which can form two clusters in production.
 *   <li>{@code Date}, {@code Calendar}, {@code Year} and {@code YearMonth} read the real clock.
 *       Threads, sockets and the method reference {@code LocalDate::now} fail the check.
 * </ul>
 *
 * <p><b>At all times,</b> no node may be in a restart loop, every stored event must be readable,
 * and no actor may fail. A failure of the journal may stop an entity, or another actor that its
 * parent watches. No assertion may fail in a step, job, outbox, view or supervised actor, even if a
 * retry then succeeds. List expected exceptions with {@code customize(world ->
 * world.allowFailure(...))}.
 *
 * <p><b>Full health</b> means that:
 *
 * <ul>
 *   <li>all nodes are up, Distributed Data runs, and so does each singleton that has not stopped by
 *       itself;
 *   <li>each sharded type and each daemon process has a node with the role that it needs;
 *   <li>each endless stream that has failed was started again by the line of code that started it;
 *   <li>Pekko Projections run, and have caught up;
 *   <li>new requests succeed, for every id and through every node.
 * </ul>
 *
 * <p><b>In the final minute,</b> no node may exit, and no request, SQL statement, supervised actor,
 * stream, projection, saga step, job, outbox or view may fail. No saga may wait for a deploy or
 * become parked. No outbox, view or job queue may have dead letters, or work that has waited for
 * over a minute; a queue on which no node works is only named in the report. A failure may be a
 * late result of the last stage, so it starts the minute again, until the {@linkplain
 * #recoveryTimeout recovery timeout} has passed. The check also waits up to 15 minutes for a
 * restart or retry that is in its backoff.
 *
 * <p><b>Accepted overlaps.</b> No setting keeps an old instance of an actor from briefly running
 * beside its replacement if its node was removed while it was paused, if Troupe's downing provider
 * has removed its node, or if it is a singleton on a node that shuts down. The check only counts
 * these overlaps, and the conflicting writes that they cause. Protect effects with a fencing token,
 * and add an invariant with {@link #onStart}.
 */
@API(status = API.Status.EXPERIMENTAL)
public final class ClusterCheck {

  final Release release;
  final Set<ClusterStage> stages = EnumSet.allOf(ClusterStage.class);
  final Map<String, Consumer<Simulation>> ownStages = new LinkedHashMap<>();
  Optional<Release> previous = Optional.empty();
  Optional<Function<Simulation, Outages>> workload = Optional.empty();
  Optional<Function<Simulation, AuditedClients>> clients = Optional.empty();
  int nodes = 3;
  boolean allowsParkedSagas;
  final Set<String> mayBeStuck = new TreeSet<>();
  Duration recoveryTimeout = Duration.ofMinutes(3);
  Consumer<SimulationBuilder> customizations = builder -> {};
  Consumer<Simulation> onStart = simulation -> {};
  Consumer<Simulation> afterEachStage = simulation -> {};

  private ClusterCheck(Release release) {
    this.release = release;
  }

  /**
   * Returns a check of three nodes with all stages.
   *
   * @param guardian creates a node's root behavior at every start; may be a {@link Release}
   */
  public static ClusterCheck of(Function<NodeContext, Behavior<?>> guardian) {
    return new ClusterCheck(guardian instanceof Release it ? it : Release.of("1.0.0", guardian));
  }

  /**
   * Returns a check of the application that a workload describes. Its clients take two turns a
   * second. After each stage they pause for the audit, and all its expectations must hold. If its
   * settings list no voters, three nodes vote.
   *
   * @param workload implements {@code dev.troupe.workload.Workload} of {@code troupe-launcher}
   * @throws SettingsException if the workload or its settings are invalid
   */
  public static ClusterCheck of(Class<?> workload) {
    return ServiceLoader.load(AuditedClients.Provider.class, workload.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new SettingsException(
                    "%s is no workload: implement dev.troupe.workload.Workload of troupe-launcher"
                        .formatted(workload.getName())))
        .check(workload);
  }

  /**
   * Sets the number of nodes, which are named {@code n1}, {@code n2} and so on.
   *
   * @throws IllegalArgumentException if there are fewer than three
   */
  public ClusterCheck nodes(int count) {
    if (count < 3) {
      throw new IllegalArgumentException(
          "a cluster of %d nodes has no majority after a failure: use at least 3".formatted(count));
    }
    nodes = count;
    return this;
  }

  /** Adds HOCON settings, which override those of the class path. */
  public ClusterCheck config(String hocon) {
    return customize(builder -> builder.config(hocon));
  }

  /** Replaces the application's database: see {@link SimulationBuilder#sqlDatabase}. */
  public ClusterCheck sqlDatabase(String... scripts) {
    return customize(builder -> builder.sqlDatabase(scripts));
  }

  /** Changes the simulation before it starts, for example to add a node of another kind. */
  public ClusterCheck customize(Consumer<SimulationBuilder> change) {
    customizations = customizations.andThen(change);
    return this;
  }

  /**
   * Sends a request for each id once a second, through the nodes in turn. Full health then includes
   * that new requests succeed, for every id and through every node. Replaces any earlier workload.
   *
   * @param request runs in a step of a node; a stage that fails counts as no reply, but a failed
   *     assertion in it fails the run
   */
  public ClusterCheck workload(
      List<String> ids, BiFunction<ActorSystem<?>, String, CompletionStage<?>> request) {
    workload = Optional.of(sim -> Outages.measure(sim, Duration.ofSeconds(1), ids, request));
    return this;
  }

  /**
   * Starts the cluster on the release that is in production. It is then updated to the checked
   * release, rolled back, and updated again.
   */
  public ClusterCheck previousRelease(Release inProduction) {
    previous = Optional.of(inProduction);
    return this;
  }

  /**
   * Adds an action for the start of the run. Use it for your own {@linkplain Simulation#always
   * invariants}, {@linkplain Simulation#healthCheck health checks} and timers. The nodes may start
   * only later, so send single requests from {@link #afterEachStage}.
   */
  public ClusterCheck onStart(Consumer<Simulation> action) {
    onStart = onStart.andThen(action);
    return this;
  }

  /** Adds an audit for whenever the application has gained full health. It may advance time. */
  public ClusterCheck afterEachStage(Consumer<Simulation> audit) {
    afterEachStage = afterEachStage.andThen(audit);
    return this;
  }

  /**
   * Adds a stage that runs after the standard ones. It advances time, and undoes its faults before
   * it returns. Shrinking may leave out any other stage.
   *
   * @throws IllegalArgumentException if another added stage has the name, or it has other
   *     characters than letters, digits, {@code -} and {@code _}
   */
  public ClusterCheck stage(String name, Consumer<Simulation> action) {
    if (!name.matches("[\\w-]+") || ownStages.putIfAbsent(name, action) != null) {
      throw new IllegalArgumentException(
          "invalid stage name '%s': use a new name of letters, digits, - and _".formatted(name));
    }
    return this;
  }

  /** Leaves out stages that cannot happen to this application. */
  public ClusterCheck without(ClusterStage... omitted) {
    List.of(omitted).forEach(stages::remove);
    return this;
  }

  /** Lets sagas be parked in the final minute, for a workload that causes that on purpose. */
  public ClusterCheck allowParkedSagas() {
    allowsParkedSagas = true;
    return this;
  }

  /**
   * Lets the outboxes, views and job queues with these names end with dead letters or an old
   * backlog, for a workload that causes that on purpose.
   */
  public ClusterCheck allowStuckWork(String... names) {
    mayBeStuck.addAll(List.of(names));
    return this;
  }

  /** Sets how long the cluster may take to form, fail over or recover; default 3 minutes. */
  public ClusterCheck recoveryTimeout(Duration timeout) {
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "the recovery timeout is " + timeout + ": give a positive one");
    }
    recoveryTimeout = timeout;
    return this;
  }

  /**
   * Runs the series once. Call it from a {@code @SimulationTest} or a {@link Sweep}, which shrink
   * and explain a failure.
   *
   * <p>If a request of a workload class fails during an audit, the series is then replayed up to
   * that point, to send the request again. The test's own actions run in the replay too, so let
   * {@link #onStart} reset any state that they keep.
   *
   * @throws SimulationFailure if the application fails; for a known failure mode of Pekko Cluster,
   *     the message names the remedy
   * @throws IllegalStateException if the settings describe no Pekko Cluster
   */
  public void run(long seed) {
    ClusterSeries.run(this, seed);
  }
}
