package dev.troupe.scenarios.application;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.FaultEvent;
import dev.troupe.simulation.pekko.PersistenceHooks;
import java.util.Optional;

/**
 * The failures of the journal in one run that look like outages. Only a fault excuses them: a
 * second writer of a persistence id, for example, may be a mistake or a node that was cut off.
 */
final class JournalFailures {
  /** A real node can report the effect of a fault before the launcher reports the fault. */
  private static final long REPORT_DELAY_MICROS = 500_000;

  private Optional<TraceEvent> first = Optional.empty();
  private long firstFaultMicros = Long.MAX_VALUE;
  private int count;

  void observe(TraceEvent event) {
    if (event.what().equals(PersistenceHooks.OUTAGE)) {
      first = first.or(() -> Optional.of(event));
      count++;
    } else if (FaultEvent.isFault(event)) {
      firstFaultMicros = Math.min(firstFaultMicros, event.atMicros());
    }
  }

  /** Describes the first failure, unless a fault has preceded it. */
  Optional<String> unexcused() {
    return first
        .filter(it -> it.atMicros() + REPORT_DELAY_MICROS < firstFaultMicros)
        .map(
            it ->
                "on %s, the journal failed without any fault: %s"
                    .formatted(it.node(), it.text("error")));
  }

  /** Returns a line for the report, if there were any. */
  Optional<String> summary() {
    return first
        .filter(it -> unexcused().isEmpty())
        .map(it -> "Failures of the journal that the faults may explain: " + count);
  }
}
