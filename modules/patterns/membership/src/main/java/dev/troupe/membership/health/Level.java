package dev.troupe.membership.health;

/** A peer's health as one node sees it. */
public enum Level {
  /** No heartbeat has arrived yet, and the first one is not overdue. */
  UNKNOWN,
  /** Heartbeats are arriving. */
  HEALTHY,
  /** The peer has been silent for unusually long, or has not fully recovered yet. */
  SUSPECT,
  /** The peer has stayed silent long enough after suspicion that others may take over its work. */
  FAILED
}
