package dev.troupe.checkers.watch;

/** An observer's verdict on a peer. */
enum Level {
  UNKNOWN,
  HEALTHY,
  SUSPECT,
  FAILED
}
