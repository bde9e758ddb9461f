package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.History.Incarnation;
import dev.troupe.benchmarks.detection.Input.Heard;
import dev.troupe.benchmarks.detection.Input.Round;
import dev.troupe.membership.health.Level;
import dev.troupe.membership.quality.Detector;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * One detector per peer, checked as often as Troupe's. A suspected peer counts as failed. A
 * restarted peer gets a new detector, as in a Pekko cluster.
 */
final class DetectorMonitor implements Monitor {

  private final Supplier<Detector> detectors;
  private final long every;
  private final Detector[] watching = new Detector[Profile.NODES];
  private final long[] incarnations = new long[Profile.NODES];
  private final Level[] levels = new Level[Profile.NODES];
  private final Listener listener;
  private long lookAt;

  DetectorMonitor(
      Supplier<Detector> detectors, Profile profile, Incarnation self, Listener listener) {
    this.detectors = detectors;
    this.every = profile.health().checkInterval().toNanos();

    Arrays.fill(levels, Level.UNKNOWN);
    this.listener = listener;
    this.lookAt = self.span().from() + every;
  }

  @Override
  public long lookAt() {
    return lookAt;
  }

  @Override
  public void look(long now) {
    lookAt = now + every;
    for (int peer = 0; peer < watching.length; peer++) {
      if (watching[peer] != null) {
        move(peer, watching[peer].suspects(now) ? Level.FAILED : Level.HEALTHY, now);
      }
    }
  }

  @Override
  public void heard(Heard beat) {
    int from = beat.from();
    if (beat.incarnation() > incarnations[from]) {
      incarnations[from] = beat.incarnation();
      watching[from] = detectors.get();
    }
    watching[from].heartbeat(beat.at());
    move(from, Level.HEALTHY, beat.at());
  }

  @Override
  public void round(Round round) {}

  private void move(int peer, Level to, long now) {
    if (levels[peer] != to) {
      levels[peer] = to;
      listener.changed(peer, to, now);
    }
  }
}
