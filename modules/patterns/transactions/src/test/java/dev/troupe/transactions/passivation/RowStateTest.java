package dev.troupe.transactions.passivation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RowStateTest {
  private static final long TTL = 1_600;

  @Test
  void epochExpiresOneTtlAfterItsEnd() {
    var rows =
        RowState.NONE
            .withOpenEpoch(TTL)
            .agedTo(100, TTL)
            .withOpenEpoch(TTL)
            .agedTo(101, TTL)
            .withOpenEpoch(TTL);
    assertThat(rows.currentEpoch()).isEqualTo(2);
    assertThat(rows.agedTo(1_699, TTL).expiredEpoch()).isZero();
    assertThat(rows.agedTo(1_700, TTL).expiredEpoch()).isEqualTo(1);
    assertThat(rows.agedTo(1_700, 2 * TTL).expiredEpoch()).isZero();
  }

  @Test
  void loweredTtlAppliesToTheCurrentEpoch() {
    var rows = RowState.NONE.withOpenEpoch(1_000 * TTL).agedTo(0, TTL);
    assertThat(rows.agedTo(1_700, TTL).expiredEpoch()).isEqualTo(1);
  }
}
