package dev.troupe.coordination.swarm;

import dev.troupe.simulation.Simulation;
import java.time.Duration;
import java.time.Instant;

/** Records how wrong the median of the voters' clocks has been, because the calendar follows it. */
final class MedianClock {
  private final Simulation sim;
  private long maxAhead;
  private long maxBehind;

  MedianClock(Simulation sim) {
    this.sim = sim;
    sim.trace()
        .listen(
            entry -> {
              if (entry.kind().equals("fault") || entry.kind().equals("event")) {
                measure();
              }
            });
  }

  private void measure() {
    long[] clocks =
        Cluster.VOTERS.stream()
            .mapToLong(it -> sim.node(it).clocks().wallNanos())
            .sorted()
            .toArray();
    long error =
        clocks[clocks.length / 2] - Duration.between(Instant.EPOCH, sim.instant()).toNanos();
    maxAhead = Math.max(maxAhead, error);
    maxBehind = Math.max(maxBehind, -error);
  }

  Duration maxAhead() {
    return Duration.ofNanos(maxAhead);
  }

  Duration maxBehind() {
    return Duration.ofNanos(maxBehind);
  }
}
