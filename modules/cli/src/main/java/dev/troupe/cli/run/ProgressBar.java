package dev.troupe.cli.run;

import dev.troupe.scenarios.sweep.SweepOutcome;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The progress bar of a sweep: one line that is redrawn on a terminal, otherwise a line every 10 %.
 */
final class ProgressBar implements Consumer<SweepOutcome> {

  private static final int WIDTH = 30;
  private static final long REDRAW_NANOS = 100_000_000;

  private final PrintWriter out;
  private final String subject;
  private final int total;
  private final boolean terminal;
  private final long begin = System.nanoTime();
  private long drawn = begin - REDRAW_NANOS;

  ProgressBar(PrintWriter out, String subject, int total, boolean terminal) {
    this.out = out;
    this.subject = subject;
    this.total = total;
    this.terminal = terminal;
  }

  @Override
  public void accept(SweepOutcome soFar) {
    int done = soFar.seeds();
    long now = System.nanoTime();
    if (terminal ? now - drawn >= REDRAW_NANOS || done == total : isTenth(done)) {
      drawn = now;
      double seconds = (now - begin) / 1e9;
      out.printf(
          Locale.ROOT,
          "%s%s %d/%d seeds, %.1f per second, %s broken in %d%s%s",
          terminal ? "\r  " : "  ",
          bar(done),
          done,
          total,
          done / seconds,
          subject,
          soFar.broken().size(),
          soFar.twinBroken() > 0 ? ", twin in " + soFar.twinBroken() : "",
          terminal && done < total ? "" : System.lineSeparator());
      out.flush();
    }
  }

  private boolean isTenth(int done) {
    return done * 10 / total > (done - 1) * 10 / total;
  }

  private String bar(int done) {
    int full = (int) ((long) WIDTH * done / total);
    return "█".repeat(full) + "░".repeat(WIDTH - full);
  }
}
