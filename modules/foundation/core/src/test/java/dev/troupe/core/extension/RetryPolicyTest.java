package dev.troupe.core.extension;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
  private static final RetryPolicy POLICY = RetryPolicy.DEFAULT;

  @Test
  void defaultOutlastsTwelveHoursWithTheShortestDelays() {
    var total =
        IntStream.range(1, POLICY.maxAttempts())
            .mapToObj(it -> POLICY.delay(it, () -> 0))
            .reduce(Duration.ZERO, Duration::plus);

    assertThat(total).isGreaterThan(Duration.ofHours(12));
  }

  @Test
  void delaysDoubleUpToTheMaximum() {
    assertThat(
            IntStream.of(1, 2, 3, Integer.MAX_VALUE)
                .mapToLong(it -> POLICY.delay(it, () -> Long.MIN_VALUE).toMillis()))
        .containsExactly(750L, 1_500L, 3_000L, 45_000L);
  }

  @Test
  void onlyTheApplicationsRejectionOrTheLastAttemptStopsTheRetries() {
    assertThat(POLICY.retries(1, new CompletionException(new RejectedException("sold out"))))
        .isFalse();
    assertThat(POLICY.retries(1, new CompletionException(RejectedException.byTroupe("full"))))
        .isTrue();
    assertThat(POLICY.withMaxAttempts(2).retries(1, new AssertionError())).isTrue();
    assertThat(POLICY.withMaxAttempts(2).retries(2, new AssertionError())).isFalse();
  }

  @Test
  void invalidValueIsNamed() {
    assertThatThrownBy(() -> POLICY.withDelays(ofSeconds(2), ofSeconds(1)))
        .hasMessageContaining("maxDelay = PT1S");
  }
}
