package dev.troupe.coordination.ratelimit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BucketTest {
  @Test
  void callRightAfterTheShareWasReturnedWaitsForANewOne() {
    var bucket = new Bucket(100);
    long now = 0;
    while (bucket.nextDemand() > 0) {
      now += ofSeconds(1).toNanos();
    }
    bucket.countCall(now);

    assertThat(bucket.isWarmingUp(now)).isTrue();
    assertThat(bucket.nextDemand()).isPositive();
  }
}
