package dev.troupe.reports.html;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks;
import dev.troupe.harness.recording.Marks.Colour;
import dev.troupe.harness.recording.Marks.Symbol;
import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.lanes.RunChart;
import dev.troupe.reports.lanes.Timeline;
import dev.troupe.simulation.chart.LaneChart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MarksTest {

  private static final Marks LOCKS =
      Marks.GENERAL
          .sign("takes the lock", Symbol.SQUARE, Colour.ALARM, "lock-taken")
          .line("lock renewed", "lock-renewed")
          .unlisted("lock-asked");

  private static Recording recording(Marks marks, String... events) {
    return Recordings.withoutMessages(
            "t",
            List.of("n1"),
            Duration.ofSeconds(10),
            0,
            0,
            List.of(events).stream().map(it -> TraceEvent.of(2_000_000, "n1", it)).toList(),
            Hostile.empty().history(),
            List.of(),
            Map.of())
        .drawn(marks);
  }

  private static String lanes(Recording run) {
    return RunChart.draw(run, Timeline.of(run), LaneChart.axis(0, 10), 1).render();
  }

  @Test
  void eventIsDrawnWithItsWorkloadsSymbol() {
    assertThat(lanes(recording(LOCKS, "lock-taken")))
        .containsPattern("class=\"stale\"[^>]*><title>2 s: n1 reports the event lock-taken");
    assertThat(lanes(recording(Marks.GENERAL, "lock-taken"))).doesNotContain("lock-taken");
  }

  @Test
  void legendListsOnlyTheSymbolsShown() {
    assertThat(Legend.of(List.of(recording(LOCKS, "lock-taken"))).render())
        .contains("takes the lock")
        .doesNotContain("lock renewed", "candidate");
  }

  @Test
  void gossipHintsAndSagasAreMarkedInEveryWorkload() {
    var run =
        recording(
            Marks.GENERAL, "member-failed", "hints-stored", "sagas-recovered", "hints-replayed");
    assertThat(lanes(run))
        .contains("member-failed", "hints-stored", "sagas-recovered", "hints-replayed");
    assertThat(Legend.of(List.of(run)).render())
        .contains("gossips a failure", "stores hints", "recovers sagas", "replays hints");
  }

  @Test
  void frequentEventIsDrawnAsALineAndNotListed() {
    var run = recording(LOCKS, "lock-renewed", "lock-asked", "lock-taken");
    assertThat(Timeline.of(run).marks())
        .extracting(mark -> mark.event().what())
        .containsExactly("lock-taken");
    assertThat(lanes(run)).containsPattern("class=\"batches\" d=\"M[1-9]");
    assertThat(lanes(recording(LOCKS, "lock-asked"))).contains("class=\"batches\" d=\"M0 0\"");
  }
}
