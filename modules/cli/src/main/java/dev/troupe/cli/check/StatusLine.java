package dev.troupe.cli.check;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Shows a status line with the elapsed time for work that takes more than a second. The line is
 * updated in place and removed at the end.
 */
final class StatusLine implements AutoCloseable {

  private static final long TICK_MILLIS = 500;
  private static final String CLEARED = "\r\u001b[K";

  private final PrintWriter out;
  private final Supplier<String> what;
  private final long begin = System.nanoTime();
  private final ScheduledExecutorService ticks =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "waiting");
            thread.setDaemon(true);
            return thread;
          });
  private boolean shown;

  private StatusLine(PrintWriter out, Supplier<String> what) {
    this.out = out;
    this.what = what;
  }

  /**
   * Starts the status line. Nothing is shown without a terminal.
   *
   * @param what describes the current work: "reading big.edn, 34 %"
   */
  static StatusLine on(PrintWriter out, boolean terminal, Supplier<String> what) {
    StatusLine waiting = new StatusLine(out, what);
    if (terminal) {
      waiting.ticks.scheduleAtFixedRate(
          waiting::tick, 2 * TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
    return waiting;
  }

  private void tick() {
    show(Duration.ofNanos(System.nanoTime() - begin));
  }

  synchronized void show(Duration since) {
    if (!ticks.isShutdown()) {
      shown = true;
      out.print("%s%s, %d s".formatted(CLEARED, what.get(), since.toSeconds()));
      out.flush();
    }
  }

  @Override
  public synchronized void close() {
    ticks.shutdownNow();
    if (shown) {
      out.print(CLEARED);
      out.flush();
    }
  }
}
