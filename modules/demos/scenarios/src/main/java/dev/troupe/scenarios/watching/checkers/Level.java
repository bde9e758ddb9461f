package dev.troupe.scenarios.watching.checkers;

/** An observer's verdict on a peer. */
enum Level {
  UNKNOWN,
  HEALTHY,
  SUSPECT,
  FAILED
}
