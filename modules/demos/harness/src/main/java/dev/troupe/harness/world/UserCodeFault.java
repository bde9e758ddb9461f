package dev.troupe.harness.world;

/** A failure of the application code that a node runs on top of the patterns. */
public enum UserCodeFault {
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

  /** Returns the error for an attempt to inject this fault into a real JVM. */
  public WorldException needsSimulation() {
    return new WorldException(
        "the fault '%s' cannot be injected into real JVMs: run the script with --world sim"
            .formatted(key));
  }
}
