package dev.troupe.management.endpoints;

import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import java.util.List;

/** The request bodies of {@link CoordinationEndpoints}. */
public final class CoordinationBodies {

  private CoordinationBodies() {}

  /**
   * A request for a lease.
   *
   * @param owner describes the holder to operators
   * @param ttl in milliseconds
   */
  public record NewLease(String owner, long ttl) {
    public NewLease {
      requireString("owner", owner);
    }
  }

  /**
   * A request for a lock.
   *
   * @param note describes the holder to other clients
   */
  public record Claim(long lease, String note) {
    public Claim {
      requireString("note", note);
    }
  }

  /**
   * A conditional write.
   *
   * @param lease the lease that the keys expire with, or 0 for none
   */
  public record Writes(long lease, List<Condition> when, List<Operation> then) {}

  public record Payload(String payload) {
    public Payload {
      requireString("payload", payload);
    }
  }

  public record Failure(String reason) {
    public Failure {
      requireString("reason", reason);
    }
  }

  private static void requireString(String field, Object value) {
    if (value == null) {
      throw new IllegalArgumentException(field + ": must be a string, but is null");
    }
  }
}
