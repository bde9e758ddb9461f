package dev.troupe.journal;

import dev.troupe.core.live.ClockSetup;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.node.MonotonicClock;
import java.time.Duration;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Measures a journal, if the optional {@code troupe-core} is on the class path. */
interface JournalMetrics {

  static JournalMetrics of(ActorSystem system, String plugin) {
    try {
      Class.forName("dev.troupe.core.monitoring.Monitoring");
      return new Monitored(system, plugin);
    } catch (ClassNotFoundException absent) {
      return new JournalMetrics() {};
    }
  }

  /** Returns the monotonic time, for {@link #committed}. */
  default long nanos() {
    return 0;
  }

  default void committed(int writes, long bytes, long startedAt) {}

  default void status(boolean isFull, boolean hasFailed) {}

  /** The only class of this module that uses {@code troupe-core}. */
  final class Monitored implements JournalMetrics {

    private static final long SLOW = Duration.ofSeconds(1).toNanos();

    private final Monitoring trace;
    private final MonotonicClock clock;
    private final String plugin;

    private Monitored(ActorSystem system, String plugin) {
      this.trace = Monitoring.get(Adapter.toTyped(system));
      this.clock = ClockSetup.clock(Adapter.toTyped(system));
      this.plugin = plugin;
    }

    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public void committed(int writes, long bytes, long startedAt) {
      long took = nanos() - startedAt;
      trace.measure(
          "journal-commit",
          "plugin",
          plugin,
          "writes",
          writes,
          "bytes",
          bytes,
          "seconds",
          took / 1e9);
      if (took >= SLOW) {
        trace.emit("journal-slow", "plugin", plugin, "millis", took / 1_000_000);
      }
    }

    @Override
    public void status(boolean isFull, boolean hasFailed) {
      trace.measure(
          "journal-status", "plugin", plugin, "full", isFull ? 1 : 0, "failed", hasFailed ? 1 : 0);
    }
  }
}
