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
   * @param isLast whether an inconclusive expectation fails too
   */
  void audit(Duration timeout, boolean isLast);

  /** Returns how many requests of the clients have failed in the latest audit. */
  int failuresInAudit();

  /** Begins an audit, and abandons it once this many requests have failed in it. */
  void auditUntil(int failures, Duration timeout);

  /** Sends each request with an unknown outcome again, and fails if one is not answered. */
  void repeatFailedRequests(Duration timeout);

  /** Says what the clients have done, for the report of a pass. */
  String summary();
}
