package dev.troupe.simulation;

import java.time.Duration;
import java.util.function.Consumer;

/** Reports the progress of a sweep at intervals of real time. */
final class Progress {

  private final int seeds;
  private final long intervalNanos;
  private final Consumer<String> listener;
  private final long began = System.nanoTime();
  private long lastReport = began;
  private int done;

  Progress(int seeds, Duration newsEvery, Consumer<String> listener) {
    this.seeds = seeds;
    this.listener = listener;
    this.intervalNanos = newsEvery.toNanos();
  }

  void another() {
    done++;
    long now = System.nanoTime();
    if (now - lastReport >= intervalNanos) {
      lastReport = now;
      double perSecond = done / ((now - began) / 1e9);
      listener.accept("%d of %d seeds, %.1f a second".formatted(done, seeds, perSecond));
    }
  }

  boolean isPast(Duration time) {
    return System.nanoTime() - began >= time.toNanos();
  }
}
