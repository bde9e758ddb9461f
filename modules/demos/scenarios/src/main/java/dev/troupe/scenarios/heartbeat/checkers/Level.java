package dev.troupe.scenarios.heartbeat.checkers;

/** An observer's verdict on a peer. */
enum Level {
  UNKNOWN,
  HEALTHY,
  SUSPECT,
  FAILED
}
