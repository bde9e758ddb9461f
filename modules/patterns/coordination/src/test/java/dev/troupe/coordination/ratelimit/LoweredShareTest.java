package dev.troupe.coordination.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import org.junit.jupiter.api.Test;

class LoweredShareTest {
  private Limits limits = Limits.NONE;

  private Object claimAll(long lease) {
    var step = limits.claim(new Limit.Claim("bank", lease, 8, 8), FeatureLevel.LEVEL_5);
    limits = step.state();
    return step.reply();
  }

  @Test
  void shareIsPassedOnOnlyOnceItsNodeHasClaimedAgain() {
    claimAll(1);
    claimAll(2);
    assertThat(claimAll(1)).isEqualTo(new Limit.Share(4_000));

    assertThat(claimAll(2)).as("while that reply may be lost").isEqualTo(new Limit.Share(0));
    claimAll(1);
    assertThat(claimAll(2)).isEqualTo(new Limit.Share(4_000));
  }
}
