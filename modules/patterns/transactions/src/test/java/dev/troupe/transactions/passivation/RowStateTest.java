package dev.troupe.transactions.passivation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RowStateTest {
  private static final long TTL = 1_600;

  @Test
  void epochExpiresOneTtlAfterItsEnd() {
    var rows = RowState.NONE.withEpochAt(0, TTL).withEpochAt(100, TTL).withEpochAt(101, TTL);
    assertThat(rows.currentEpoch()).isEqualTo(2);
    assertThat(rows.expiredAt(1_699, TTL, Long.MAX_VALUE).expiredEpoch()).isZero();
    assertThat(rows.expiredAt(1_700, TTL, Long.MAX_VALUE).expiredEpoch()).isEqualTo(1);
    assertThat(rows.expiredAt(1_700, 2 * TTL, Long.MAX_VALUE).expiredEpoch()).isZero();
  }

  @Test
  void clockThatWasFarAheadDoesNotStopExpiry() {
    var rows = RowState.NONE.withEpochAt(1_000_000, TTL).withEpochAt(0, TTL);
    assertThat(rows.expiredAt(1_699, TTL, Long.MAX_VALUE).expiredEpoch()).isZero();
    assertThat(rows.expiredAt(1_700, TTL, Long.MAX_VALUE).expiredEpoch()).isEqualTo(2);
  }

  @Test
  void clockThatWasFarBehindExpiresNoEarlierEpoch() {
    var rows = RowState.NONE.withEpochAt(1_000_000, TTL).withEpochAt(0, TTL);
    assertThat(rows.expiredAt(1_000_001, TTL, Long.MAX_VALUE).expiredEpoch()).isZero();
  }
}
