package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import dev.troupe.harness.cluster.ClusterSpec;
import dev.troupe.harness.script.Workload;
import dev.troupe.simulation.network.Messages;

/** An ordinary application, which the nodes of a job run in place of roles. */
public interface HostedApplication {
  /**
   * Returns the resolved settings of a node, with all defaults.
   *
   * @param settings those of the script
   * @throws dev.troupe.core.settings.SettingsException if they cannot work with this many nodes
   */
  Config config(Config settings, int nodes);

  /** Makes these nodes run the application on real JVMs. */
  ClusterSpec onJvms(ClusterSpec nodes, Workload workload);

  /** Creates simulated nodes that run the application. */
  Scene simulate(Stage.Side side, Messages messages);
}
