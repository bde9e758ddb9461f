package dev.troupe.core.access;

import java.util.Locale;
import org.apiguardian.api.API;

/** What a caller may do. Each role includes the ones before it. */
@API(status = API.Status.INTERNAL)
public enum AccessRole {
  /** Health probes, which need no token. */
  NONE,
  /** Reads data, status and metrics. */
  READ,
  /** Changes the application's data. */
  WRITE,
  /** Changes the cluster, or overrides a protocol. */
  ADMIN;

  /** Returns the name that settings and errors use. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
