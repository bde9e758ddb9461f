package dev.troupe.simulation.fault;

import org.apiguardian.api.API;

/** A failure of the application code that a node runs on top of the patterns. */
@API(status = API.Status.INTERNAL)
public enum UserCodeFault implements FaultAction {
  /** Callbacks throw instead of running. */
  CALLBACK_THROWS("callback-throws"),
  /** Asynchronous callbacks return a stage that never completes. */
  CALLBACK_HANGS("callback-hangs"),
  /** An actor fails once, and its supervisor restarts it. */
  RESTART_ACTOR("restart-actor");

  private final String key;

  UserCodeFault(String key) {
    this.key = key;
  }

  /** Returns the name in scripts and in the trace. */
  public String key() {
    return key;
  }
}
