package dev.troupe.harness.cluster;

import java.time.Duration;

/** The backoff before restarting a node that exited. It doubles, and resets after a long uptime. */
final class RestartPauses {

  static final Duration FIRST = Duration.ofMillis(500);
  static final Duration LONGEST = Duration.ofSeconds(10);

  private Duration next = FIRST;

  /**
   * @param uptime how long the node ran before it exited
   */
  Duration after(Duration uptime) {
    Duration pause = uptime.compareTo(LONGEST) > 0 ? FIRST : next;
    Duration doubled = pause.multipliedBy(2);
    next = doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
    return pause;
  }
}
