package dev.troupe.membership.quality;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The quality of a detector on one sequence of arrivals (the metrics of Chen, Toueg and Aguilera
 * 2002, §2.3).
 *
 * @param mistakes how often it suspected a peer that later sent another heartbeat
 * @param mistakesPerHour the mistakes per hour observed
 * @param mistaken the total duration of the mistakes
 * @param accuracy the fraction of the observed time in which the peer was not suspected
 * @param meanDetection the time to suspect a peer that crashes right after a heartbeat, averaged
 *     over all heartbeats
 * @param worstDetection the maximum of that time
 */
public record Quality(
    int mistakes,
    double mistakesPerHour,
    Duration mistaken,
    double accuracy,
    Duration meanDetection,
    Duration worstDetection) {

  /** The cap on detection times. A peer that is not suspected by then counts as never suspected. */
  public static final Duration NEVER = Duration.ofHours(1);

  private static final long FINEST = 100_000; // 0.1 ms

  /**
   * Replays the arrivals to a new detector and measures it.
   *
   * @param arrivals two or more increasing times, in nanoseconds
   */
  public static Quality of(Detector detector, List<Long> arrivals) {
    int mistakes = 0;
    long mistaken = 0;
    long[] detections = new long[arrivals.size()];
    for (int i = 0; i < arrivals.size(); i++) {
      long arrival = arrivals.get(i);
      detector.heartbeat(arrival);
      detections[i] = detection(detector, arrival);
      if (i + 1 < arrivals.size() && detections[i] < arrivals.get(i + 1) - arrival) {
        mistakes++;
        mistaken += arrivals.get(i + 1) - arrival - detections[i];
      }
    }
    double observed = arrivals.getLast() - arrivals.getFirst();
    return new Quality(
        mistakes,
        mistakes * Duration.ofHours(1).toNanos() / observed,
        Duration.ofNanos(mistaken),
        1 - mistaken / observed,
        Duration.ofNanos((long) Arrays.stream(detections).average().orElseThrow()),
        Duration.ofNanos(Arrays.stream(detections).max().orElseThrow()));
  }

  /** Finds the shortest silence that causes suspicion. Suspicion is monotonic, so it bisects. */
  private static long detection(Detector detector, long arrival) {
    long not = 0;
    long yes = NEVER.toNanos();
    if (!detector.suspects(arrival + yes)) {
      return yes;
    }
    while (yes - not > FINEST) {
      long middle = not + (yes - not) / 2;
      if (detector.suspects(arrival + middle)) {
        yes = middle;
      } else {
        not = middle;
      }
    }
    return yes;
  }
}
