package dev.troupe.simulation.sweep;

import java.time.Duration;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** Reports the progress of a sweep at intervals of real time. */
@API(status = API.Status.INTERNAL)
public final class Progress {

  private final int seeds;
  private final long intervalNanos;
  private final Consumer<String> listener;
  private final long began = System.nanoTime();
  private long lastReport = began;
  private int done;

  public Progress(int seeds, Duration interval, Consumer<String> listener) {
    this.seeds = seeds;
    this.listener = listener;
    this.intervalNanos = interval.toNanos();
  }

  public void another() {
    done++;
    long now = System.nanoTime();
    if (now - lastReport >= intervalNanos) {
      lastReport = now;
      double perSecond = done / ((now - began) / 1e9);
      listener.accept("%d of %d seeds, %.1f a second".formatted(done, seeds, perSecond));
    }
  }

  public boolean isPast(Duration time) {
    return System.nanoTime() - began >= time.toNanos();
  }
}
