package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.harness.cluster.ClusterSpec;
import dev.troupe.harness.cluster.ClusterWorld;
import dev.troupe.harness.cluster.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Specifies and opens Troupe's local clusters. */
public final class Clusters {

  /** Generous, because a node that exits during startup is reported at once anyway. */
  public static final Duration START_LIMIT = Duration.ofSeconds(90);

  private Clusters() {}

  /**
   * Returns the specification of a cluster with the standard roles.
   *
   * @param folder of the run
   * @param job what the nodes do
   * @param contenders how many, {@code node-1} to {@code node-N}; the job may add others
   */
  public static ClusterSpec spec(Path folder, Job job, int contenders) {
    var nodes = job.nodes(contenders);
    return spec(
        folder, NodeProgram.STANDARD, nodes, ConfigFactory.parseMap(job.nodeSettings(nodes)));
  }

  /** Returns the specification of the cluster of a script's run. */
  public static ClusterSpec spec(Path folder, Stage.Side side) {
    var spec = spec(folder, side.cast(), side.nodes(), side.settings());
    return side.job().application().map(it -> it.onJvms(spec, side.workload())).orElse(spec);
  }

  static ClusterSpec spec(Path folder, NodeProgram cast, List<NodeSpec> nodes, Config settings) {
    var flags = new ArrayList<>(ClusterSpec.DEFAULT_JVM_FLAGS);
    flags.addAll(cast.flags());
    return ClusterSpec.of(folder, cast.main().getName(), nodes)
        .withStartLimit(START_LIMIT)
        .withExtra(settings)
        .withJvmFlags(flags)
        .withLauncherLogging();
  }

  /** Opens a {@link ClusterWorld}, and the shared database if the job has one. Starts no node. */
  public static Scene open(
      ClusterSpec spec, Job job, Consumer<String> progress, SplittableRandom random) {
    var database = job.schema().map(sql -> SharedDatabase.open(sql, true));
    Config settings = database.map(it -> it.addUrl(spec.extra())).orElse(spec.extra());
    var world = ClusterWorld.open(spec.withExtra(settings), progress, random);
    return new Scene(world, new Scene.Access.Http(world::http), Optional::empty, database);
  }
}
