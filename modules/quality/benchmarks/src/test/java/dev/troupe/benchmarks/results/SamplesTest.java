package dev.troupe.benchmarks.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class SamplesTest {

  private static Samples samples(Double... values) {
    return new Samples(List.of(values));
  }

  @Test
  void showsTheMedianAndTheRange() {
    assertThat(samples(4000.0, 1000.0, 2000.0).format("%,.0f")).isEqualTo("2,000 (1,000–4,000)");
    assertThat(samples(1.0, 2.0).format("%.1f")).isEqualTo("1.5 (1.0–2.0)");
    assertThat(samples(1.01, 1.02).format("%.1f")).isEqualTo("1.0");
  }

  @Test
  void ratiosCompareTheSameRound() {
    assertThat(samples(2.0, 30.0, 8.0).dividedBy(samples(1.0, 10.0, 16.0)).values())
        .containsExactly(2.0, 3.0, 0.5);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> samples(1.0).dividedBy(samples(1.0, 2.0)));
  }
}
