package dev.troupe.coordination.swarm;

import java.time.Duration;

/** Uses one pattern and checks its promises. The constructor deploys actors and adds invariants. */
interface Workload {

  /** Sends some requests. Called twice a second while faults are injected. */
  void step();

  /** Does what the errors ask of an operator, once the faults have stopped. */
  default void repair() {
    // Most workloads need no operator.
  }

  /** Checks, after the faults have stopped, that the pattern works again within the timeout. */
  void verify(Duration timeout);

  /** Checks the acknowledged data after all members have been restarted. */
  default void verifyDurable() {
    // Most workloads keep nothing beyond their leases.
  }
}
