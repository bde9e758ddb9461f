package dev.troupe.reports.html;

import dev.troupe.checkers.history.History;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.AppliedFault;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.world.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates recordings for tests. */
public final class Recordings {

  private Recordings() {}

  /** Creates a recording without messages. */
  public static Recording withoutMessages(
      String title,
      List<String> nodes,
      Duration duration,
      long zeroNanos,
      long zeroMicros,
      List<TraceEvent> events,
      History history,
      List<AppliedFault> faults,
      Map<String, String> files) {
    return new Recording(
        title,
        nodes,
        Optional.empty(),
        Marks.GENERAL,
        duration,
        zeroNanos,
        zeroMicros,
        events,
        history,
        faults,
        Traffic.none(),
        files);
  }
}
