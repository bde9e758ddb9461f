package dev.troupe.core.cluster;

import java.time.Duration;

/** Tracks how long a condition has held without interruption. */
final class Lasting {
  private Duration since;

  /** Records whether the condition holds now, and returns whether it has held for this time. */
  boolean lasts(boolean holds, Duration time, Duration now) {
    since = !holds ? null : since == null ? now : since;
    return holds && now.minus(since).compareTo(time) >= 0;
  }
}
