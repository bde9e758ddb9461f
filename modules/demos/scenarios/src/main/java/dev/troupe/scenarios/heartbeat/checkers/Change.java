package dev.troupe.scenarios.heartbeat.checkers;

import java.util.Locale;

/** A change of an observer's verdict on a peer. */
record Change(long at, String node, String peer, Level from, Level to) {

  boolean isFailure() {
    return to == Level.FAILED && from != Level.FAILED;
  }

  /** Includes a direct change to failed. */
  boolean isSuspicion() {
    return from == Level.HEALTHY && to != Level.HEALTHY;
  }

  @Override
  public String toString() {
    return "%s: %s called %s %s"
        .formatted(DetectorBounds.seconds(at), node, peer, to.name().toLowerCase(Locale.ROOT));
  }
}
