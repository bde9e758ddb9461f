package dev.troupe.simulation;

import java.time.Duration;
import org.apiguardian.api.API;

/** The clients of a workload in one run of a {@link ClusterCheck}. */
@API(status = API.Status.INTERNAL)
public interface AuditedClients {

  /** A service of {@code troupe-launcher}, which knows the class that describes a workload. */
  interface Provider {
    ClusterCheck check(Class<?> workload);
  }

  /**
   * Stops the clients for an audit, and fails if that breaks an expectation.
   *
   * @param isLast whether an inconclusive expectation fails too, and failed requests are sent again
   */
  void audit(Duration timeout, boolean isLast);

  /**
   * Returns whether a client's request has failed in the latest audit, when no fault was active.
   */
  boolean hasFailedInAudit();

  /** Says what the clients have done, for the report of a pass. */
  String summary();
}
