package dev.troupe.simulation.fault;

import java.util.Locale;
import org.apiguardian.api.API;

/** A failure of the application code that a node runs on top of the patterns. */
@API(status = API.Status.INTERNAL)
public enum UserCodeFault implements FaultAction {
  /** Callbacks throw instead of running. */
  CALLBACK_THROWS,
  /** Asynchronous callbacks return a stage that never completes. */
  CALLBACK_HANGS,
  /** An actor fails once, and its supervisor restarts it. */
  RESTART_ACTOR;

  /** Returns the name in scripts and in the trace. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
