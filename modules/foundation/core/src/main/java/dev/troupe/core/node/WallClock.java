package dev.troupe.core.node;

import java.time.Instant;

/** The time of day. It may jump forwards or backwards. */
@FunctionalInterface
public interface WallClock {
  Instant now();
}
