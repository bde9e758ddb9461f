package dev.troupe.harness.injection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.core.trace.Trace;
import dev.troupe.harness.injection.FaultyClocks.Change;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultyClocksTest {

  private Duration now = Duration.ZERO;
  private final FaultyClocks clocks = new FaultyClocks(() -> now.toNanos());
  private final NodeContext node =
      clocks.over(
          new LiveNode(
              new NodeId("a"),
              () -> now.toNanos(),
              () -> Instant.EPOCH.plus(now),
              null,
              Trace.none()));

  @Test
  void jumpAffectsOnlyTheWallClockAndPersists() {
    pass(10);
    assertClocks(10, 10);
    change("PT-30S 1.0");
    assertClocks(10, -20);
    pass(5);
    change("PT40S 1.0");
    assertClocks(15, 25);
  }

  @Test
  void driftAffectsBothClocksAndEndsWithoutAStepBack() {
    pass(10);
    change("PT0S 1.5");
    pass(20);
    assertClocks(40, 40);
    change("PT0S 0.5");
    assertClocks(40, 40);
    pass(20);
    change("PT0S 1.0");
    pass(1);
    assertClocks(51, 51);
  }

  /** Its monotonic clock restarts; the wall clock is the machine's. */
  @Test
  void wallClockSkewSurvivesARestart() {
    change("PT-30S 1.5");
    pass(20);
    assertThat(clocks.sum()).hasToString("PT-20S 1.5");
    assertThat(Change.parse(clocks.sum().toString())).isEqualTo(clocks.sum());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "true", "PT1S", "1s 1.0", "PT1S fast", "PT1S 0", "PT1S Infinity", "PT1S 1 1"})
  void malformedChangeIsRejectedWithAnExample(String line) {
    assertThatThrownBy(() -> FaultyClocks.after(line))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("'%s' is not a clock change", line)
        .hasMessageContaining("such as PT-30S 1.05");
  }

  private void pass(int seconds) {
    now = now.plusSeconds(seconds);
  }

  private void change(String line) {
    clocks.change(Change.parse(line));
  }

  private void assertClocks(int monotonic, int wall) {
    assertThat(Duration.ofNanos(node.monotonic().nanos())).hasSeconds(monotonic);
    assertThat(node.wall().now()).isEqualTo(Instant.EPOCH.plusSeconds(wall));
  }
}
