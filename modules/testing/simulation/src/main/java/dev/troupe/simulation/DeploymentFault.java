package dev.troupe.simulation;

import org.apiguardian.api.API;

/** The operations that {@link Orchestrator#inject} starts at random. */
@API(status = API.Status.EXPERIMENTAL)
public enum DeploymentFault {
  /** {@link Orchestrator#rollingUpdate} of the running code, under the next major version. */
  ROLLING_UPDATE("a rolling update replaces the nodes"),
  /** {@link Orchestrator#updateInPlace} of the running code, under the next major version. */
  UPDATE_IN_PLACE("an update restarts the nodes"),
  /** {@link Orchestrator#scaleTo} the original number of nodes, or up to two more. */
  SCALING("the number of nodes changes"),
  /** {@link Orchestrator#loseVolume}, within the builder's {@code maxDamagedNodes}. */
  LOST_VOLUME("a node is killed, and returns with an empty disk");

  /** For the explanation of a failure. */
  final String description;

  DeploymentFault(String description) {
    this.description = description;
  }
}
