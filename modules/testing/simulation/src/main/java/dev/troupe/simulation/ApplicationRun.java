package dev.troupe.simulation;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.node.NodeId;
import dev.troupe.simulation.explain.Explanation;
import dev.troupe.simulation.pekko.NodeNames;
import dev.troupe.simulation.pekko.Substitutions;
import dev.troupe.simulation.pekko.SystemConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** What the launcher needs to simulate a whole application, under a script or in a ClusterCheck. */
@API(status = API.Status.INTERNAL)
public final class ApplicationRun {
  private ApplicationRun() {}

  /** Returns the application's resolved settings, with all of these nodes as its seed nodes. */
  public static Config onNodes(Config application, List<String> nodes) {
    var hosts = nodes.stream().map(it -> NodeNames.systemName(new NodeId(it))).toList();
    return SystemConfig.withSeeds(
        application
            .withValue(Substitutions.KEEP_WEAKNESSES, ConfigValueFactory.fromAnyRef(true))
            .withValue("pekko.cluster.seed-nodes", ConfigValueFactory.fromIterable(hosts)),
        hosts);
  }

  /**
   * Lets a simulation run the whole application.
   *
   * @param application from {@link #onNodes}; it replaces the settings of the class path
   * @param isRecorded whether {@link #explain} and {@link #clockReads} are needed
   */
  public static void configure(SimulationBuilder builder, Config application, boolean isRecorded) {
    builder.application = Optional.of(application);
    builder.runsWholeApplication = true;
    builder.isRecorded = isRecorded;
    builder.instantTestDiskAccess().check(Check.READ_BACK, Check.TIMER_LIMIT);
  }

  /**
   * Gives a check the application's settings and its clients.
   *
   * @param application resolved; it replaces the settings of the class path
   */
  public static ClusterCheck configure(
      ClusterCheck check, Config application, Function<Simulation, AuditedClients> clients) {
    check.clients = Optional.of(clients);
    return check.customize(builder -> builder.application = Optional.of(application));
  }

  /** Returns the nodes that run the application. */
  public static List<SimulatedNode> servers(Simulation run) {
    return run.registry().servers();
  }

  /** Returns whether a load balancer would send requests to the node. */
  public static boolean isReady(SimulatedNode node) {
    return node.isReady();
  }

  /**
   * Returns the failure of a run, to be thrown.
   *
   * @param kind what a shrunk run must have in common with this one
   */
  public static SimulationFailure failure(Simulation run, String kind, String details) {
    return SimulationFailure.of(
        run, new SimulationFailure.Reason(kind + ": " + details, kind, false), null);
  }

  /** Returns the settings that could not work on a real node, such as a journal in memory. */
  public static List<String> problems(SimulatedNode node) {
    return Substitutions.problemsOf(node.config());
  }

  /** Returns whether the node's application has asked for its {@link UserCode}. */
  public static boolean wrapsUserCode(SimulatedNode node) {
    return node.userCode().isObtained();
  }

  /** Returns what has stopped a run, without the instructions for a test. */
  public static String reason(SimulationFailure failure) {
    return failure.what();
  }

  /**
   * Returns the messages and writes that led to a failure, if the run is recorded.
   *
   * @param isOfLastStep whether the last step has caused it
   * @param isOfInterest selects times whose actions are shown in any case
   */
  public static List<String> explain(
      Simulation run, String failure, boolean isOfLastStep, Predicate<Duration> isOfInterest) {
    return Optional.ofNullable(run.context().recorder())
        .map(it -> new Explanation(it, failure, isOfLastStep).text(isOfInterest).lines().toList())
        .orElse(List.of());
  }

  /** Returns where the application has read the system's clock, if the run is recorded. */
  public static SortedSet<String> clockReads(Simulation run) {
    return run.loop().clockReads().orElseGet(TreeSet::new);
  }
}
