package dev.troupe.reports.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.history.History;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.world.Message;
import dev.troupe.reports.html.Recordings;
import dev.troupe.reports.html.SampleTraffic;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.LaneChart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CausalOrderTest {

  private static final Axis ALL = LaneChart.axis(0, 10);

  private static Message message(String from, String to, String kind, long sent, long received) {
    return new Message(from, to, kind, sent, OptionalLong.of(received));
  }

  private static Recording recorded(List<TraceEvent> events, List<Message> messages) {
    return SampleTraffic.with(
        Recordings.withoutMessages(
            "sample",
            List.of("a", "b", "c"),
            Duration.ofSeconds(10),
            0,
            0,
            events,
            new History(List.of()),
            List.of(),
            Map.of()),
        messages);
  }

  /** a asks b, which asks c: three links of one chain, a microsecond apart. */
  @Test
  void causesAreLeftOfTheirEffects() {
    var ordered =
        CausalOrder.of(
            recorded(
                List.of(new TraceEvent(5, "c", "candidate", Map.of())),
                List.of(message("a", "b", "Ask", 1, 2), message("b", "c", "Pass", 3, 4))),
            ALL,
            0);
    List<Message> messages = ordered.traffic().messages();
    assertThat(messages.get(0).sentMicros()).isEqualTo(1_000_000);
    assertThat(messages.get(0).receivedMicros()).hasValue(2_000_000);
    assertThat(messages.get(1).sentMicros()).isEqualTo(3_000_000);
    assertThat(messages.get(1).receivedMicros()).hasValue(4_000_000);
    assertThat(ordered.events().getFirst().atMicros()).isEqualTo(5_000_000);
    assertThat(CausalOrder.axis(ordered).shows(5)).isTrue();
  }

  /** They know nothing of each other, though one came seconds later. */
  @Test
  void concurrentEventsMayShareAPosition() {
    var ordered =
        CausalOrder.of(
            recorded(
                List.of(
                    new TraceEvent(1, "a", "candidate", Map.of()),
                    new TraceEvent(9_000_000, "b", "candidate", Map.of())),
                List.of()),
            ALL,
            0);
    assertThat(ordered.events().stream().map(TraceEvent::atMicros)).containsOnly(1_000_000L);
  }

  @Test
  void lostMessageStaysLostAndOneFromBeforeComesFromTheLeft() {
    var lost = new Message("a", "b", "Lost", 1, OptionalLong.empty());
    var ordered =
        CausalOrder.of(recorded(List.of(), List.of(lost, message("a", "b", "Old", -5, 3))), ALL, 0);
    assertThat(ordered.traffic().messages().get(0).receivedMicros()).isEmpty();
    assertThat(ordered.traffic().messages().get(1).sentMicros()).isNegative();
  }
}
