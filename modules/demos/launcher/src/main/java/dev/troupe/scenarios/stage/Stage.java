package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.harness.cluster.NodeSpec;
import dev.troupe.harness.script.Fault;
import dev.troupe.harness.script.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Where a script runs: on real JVMs, or in the simulation. */
public interface Stage {

  /** The world's name: {@code cluster} or {@code sim}. */
  String world();

  /** Formats a line of progress, with the world's time if that is simulated. */
  String stamped(Duration now, String line);

  /** Creates the world for the pattern or the twin. {@link Scene#close} shuts it down. */
  Scene open(Side side, Consumer<String> progress);

  /**
   * The run of either the pattern or the twin.
   *
   * @param job the workload
   * @param cast what the nodes execute
   * @param contenders the script's number of nodes
   * @param seed the seed of all randomness
   * @param folder the folder for its files; empty if it writes none
   * @param more settings for every node that override the job's, but not the twin's
   * @param faults the actions of the script's faults
   * @param workload the script's settings of the workload
   */
  record Side(
      Job job,
      NodeProgram cast,
      int contenders,
      long seed,
      Optional<Path> folder,
      Config more,
      List<Fault.Action> faults,
      Workload workload) {

    /** Creates a side whose workload has its default settings. */
    public Side(
        Job job,
        NodeProgram cast,
        int contenders,
        long seed,
        Optional<Path> folder,
        Config more,
        List<Fault.Action> faults) {
      this(
          job,
          cast,
          contenders,
          seed,
          folder,
          more,
          faults,
          new Workload(job.name(), ConfigFactory.empty()));
    }

    /** Creates a side with only the job's settings, and without faults. */
    public Side(Job job, NodeProgram cast, int contenders, long seed, Optional<Path> folder) {
      this(job, cast, contenders, seed, folder, ConfigFactory.empty(), List.of());
    }

    public List<NodeSpec> nodes() {
      return job.nodes(contenders);
    }

    public boolean isTwin() {
      return cast.roles() != job.roles() || !cast.settings().isEmpty();
    }

    /** Returns the settings that every node gets. */
    public Config settings() {
      return ConfigFactory.parseMap(cast.settings())
          .withFallback(more)
          .withFallback(ConfigFactory.parseMap(job.nodeSettings(nodes())));
    }
  }
}
