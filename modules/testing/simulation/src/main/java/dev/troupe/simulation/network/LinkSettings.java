package dev.troupe.simulation.network;

import java.time.Duration;

/**
 * The behavior of one direction between two nodes.
 *
 * @param latency the delay of a message
 * @param loss the fraction of messages that are lost, from 0 to 1
 * @param duplication the fraction that arrives twice; Pekko's remoting never duplicates
 * @param reordering whether messages can overtake each other; Pekko's remoting never reorders
 */
public record LinkSettings(Latency latency, double loss, double duplication, boolean reordering) {

  /** A good local network: at least 0.2 ms, 0.5 ms on average, no loss. */
  public static final LinkSettings LOCAL_NETWORK =
      new LinkSettings(
          Latency.exponential(Duration.ofNanos(200_000), Duration.ofNanos(500_000)), 0, 0, false);

  /**
   * @throws IllegalArgumentException if a fraction is not between 0 and 1
   */
  public LinkSettings {
    share("loss", loss);
    share("duplication", duplication);
  }

  private static void share(String name, double value) {
    if (!(value >= 0 && value <= 1)) {
      throw new IllegalArgumentException(
          name + " is " + value + ": it must be a fraction from 0 to 1");
    }
  }

  public LinkSettings withLatency(Latency other) {
    return new LinkSettings(other, loss, duplication, reordering);
  }

  public LinkSettings withLoss(double share) {
    return new LinkSettings(latency, share, duplication, reordering);
  }

  public LinkSettings withDuplication(double share) {
    return new LinkSettings(latency, loss, share, reordering);
  }

  public LinkSettings withReordering(boolean on) {
    return new LinkSettings(latency, loss, duplication, on);
  }
}
