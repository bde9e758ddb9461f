package dev.troupe.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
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

  /**
   * Returns when a request of the clients last failed in the latest audit, unless it was retried.
   */
  Optional<Instant> lastFailureInAudit();

  /** Begins an audit, and abandons it when a request fails at this time. */
  void auditUntil(Instant failure, Duration timeout);

  /** Sends each request with an unknown outcome again, and fails if one is not answered. */
  void repeatFailedRequests(Duration timeout);

  /** Says what the clients have done, for the report of a pass. */
  String summary();
}
