package dev.troupe.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.simulation.sweep.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A sweep runs the right seeds, reports its progress, and names the seed that fails. */
class SweepTest {

  @Test
  void regressionSeedsRunFirstAndOnce() {
    StringBuilder order = new StringBuilder();
    Sweep.seeds(1, 4).also(4711, 3).run(seed -> order.append(seed).append(' '));
    assertThat(order).hasToString("4711 3 1 2 4 ");
  }

  @Test
  void anyExceptionIsReportedWithItsSeed() {
    assertThatThrownBy(
            () ->
                Sweep.seeds(1, 9)
                    .run(
                        seed -> {
                          assertThat(seed).isLessThan(5);
                        }))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("seed 5: ")
        .hasMessageContaining("Simulation.seeded(5)")
        .hasRootCauseInstanceOf(AssertionError.class);
  }

  @Test
  void brokenTestIsNotCountedAsAFailure() {
    assertThatThrownBy(
            () ->
                Sweep.seeds(7, 9)
                    .failures(
                        seed -> {
                          throw new UnsupportedOperationException("not yet");
                        }))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("seed 7: ")
        .hasMessageContaining("not yet");
  }

  @Test
  void failuresThatDifferOnlyInNumbersAreGrouped() {
    assertThatThrownBy(
            () ->
                Sweep.seeds(1, 9)
                    .toTheEnd()
                    .run(
                        seed -> {
                          if (seed == 8) {
                            throw new UnsupportedOperationException("not yet");
                          }
                          assertThat(seed % 3).as("rest of %d", seed).isNotZero();
                        }))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("5 of 9 seeds held")
        .hasMessageContaining("3 failed, seed 3 first: ")
        .hasMessageContaining("[rest of 3]")
        .hasMessageContaining(
            "1 failed, seed 8 first: "
                + UnsupportedOperationException.class.getName()
                + ": not yet");
  }

  @Test
  void emptySeedRangeIsRejected() {
    assertThatThrownBy(() -> Sweep.seeds(1, 0))
        .hasMessageContaining("the seed range 1 to 0 is empty");
  }

  @Test
  void onlyALongSweepReportsProgress() {
    List<String> news = new ArrayList<>();
    Progress often = new Progress(2, Duration.ZERO, news::add);
    often.another();
    often.another();
    assertThat(news).hasSize(2);
    assertThat(news.getLast()).startsWith("2 of 2 seeds, ").endsWith(" a second");
    new Progress(2, Duration.ofDays(1), news::add).another();
    assertThat(news).hasSize(2);
  }
}
