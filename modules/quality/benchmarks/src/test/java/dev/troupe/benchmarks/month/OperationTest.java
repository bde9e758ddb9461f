package dev.troupe.benchmarks.month;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationTest {

  @ParameterizedTest
  @ValueSource(ints = {12, 30, 45})
  void scheduleFollowsItsSeedAndHasEveryKind(int days) {
    assertThat(Operation.schedule(days, new SplittableRandom(1)))
        .hasSize(days)
        .contains(Operation.values())
        .isEqualTo(Operation.schedule(days, new SplittableRandom(1)))
        .isNotEqualTo(Operation.schedule(days, new SplittableRandom(2)));
  }
}
