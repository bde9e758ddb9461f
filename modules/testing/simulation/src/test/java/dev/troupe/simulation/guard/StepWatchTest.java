package dev.troupe.simulation.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.simulation.guard.StepWatch.Sample;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StepWatchTest {

  private static final long SECOND = 1_000_000_000;

  private final StepWatch watch = new StepWatch(Duration.ofSeconds(1));

  private boolean blocked(long step, boolean waits, double cpuSeconds) {
    return watch.isBlocked(new Sample(step, waits, (long) (cpuSeconds * SECOND)));
  }

  @Test
  void waitingStepIsBlockedAtTheSecondSample() {
    assertThat(blocked(7, true, 0)).isFalse();
    assertThat(blocked(7, true, 0)).isTrue();
  }

  @Test
  void aStepThatComputesForTheLimitIsBlocked() {
    assertThat(blocked(7, false, 5)).isFalse();
    assertThat(blocked(7, false, 5.9)).isFalse();
    assertThat(blocked(7, false, 6)).isTrue();
  }

  @Test
  void aStepThatGetsNoProcessorIsBlockedOnlyAfterManyLimits() {
    assertThat(blocked(7, false, 5)).isFalse();
    for (int sample = 1; sample < StepWatch.STARVED; sample++) {
      assertThat(blocked(7, false, 5 + sample * 0.01)).as("look %d", sample).isFalse();
    }
    assertThat(blocked(7, false, 5.2)).isTrue();
  }

  @Test
  void consecutiveStepsAreNotBlocked() {
    for (long step = 0; step < 100; step++) {
      assertThat(blocked(step, step % 2 == 0, step)).isFalse();
    }
  }

  @Test
  void idleLoopIsNotBlocked() {
    for (int sample = 0; sample < 100; sample++) {
      assertThat(blocked(-1, true, 1)).isFalse();
    }
  }

  @Test
  void timerRestartsAfterAReport() {
    assertThat(blocked(7, false, 0)).isFalse();
    assertThat(blocked(7, false, 1)).isTrue();
    assertThat(blocked(7, false, 1.5)).isFalse();
    assertThat(blocked(7, false, 2)).isTrue();
  }
}
