package dev.troupe.simulation;

import org.apiguardian.api.API;

/** The operations that {@link Orchestrator#inject} starts at random. */
@API(status = API.Status.EXPERIMENTAL)
public enum DeploymentFault {
  /** {@link Orchestrator#rollingUpdate} of the running code, under the next major version. */
  ROLLING_UPDATE,
  /** {@link Orchestrator#updateInPlace} of the running code, under the next major version. */
  UPDATE_IN_PLACE,
  /** {@link Orchestrator#scaleTo} the original number of nodes, or up to two more. */
  SCALING,
  /** {@link Orchestrator#loseVolume}, within the builder's {@code maxDamagedNodes}. */
  LOST_VOLUME
}
