package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.Input.Heard;
import dev.troupe.benchmarks.detection.Input.Round;
import dev.troupe.membership.health.Level;

/** A detector on one node that watches all the others. Times never decrease. */
interface Monitor {

  /** Is notified of each level change. */
  @FunctionalInterface
  interface Listener {
    void changed(int peer, Level to, long at);
  }

  /** Returns when the next check is due. */
  long lookAt();

  void look(long now);

  void heard(Heard beat);

  void round(Round round);
}
