package dev.troupe.core.cluster;

import java.time.Duration;
import org.apiguardian.api.API;

/** Tracks how long a condition has held without interruption. */
@API(status = API.Status.INTERNAL)
public final class Lasting {
  private Duration since;

  /** Records whether the condition holds now, and returns whether it has held for this time. */
  public boolean lasts(boolean holds, Duration time, Duration now) {
    since = !holds ? null : since == null ? now : since;
    return holds && now.minus(since).compareTo(time) >= 0;
  }

  void reset() {
    since = null;
  }
}
