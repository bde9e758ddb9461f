package dev.troupe.benchmarks.rumour;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks that updates spread, and that the machine-independent targets are met. */
class RumourSmokeTest {

  @Test
  void aRumourReachesAThousandWithinThreePeriodsAtTenPercentLoss() {
    var run = new Case(1_000, 3, 0.1);
    assertThat(StateLoop.spread(run, run.known(1), 1).millis()).isBetween(5L, 1_500L);
  }

  @Test
  void protocolStatesAndRealActorsAgree() {
    var run = new Case(60, 3, 0);
    try (var simulated = new SimulatedRun(run, 1)) {
      assertThat(simulated.millis())
          .isBetween(1L, 500 + StateLoop.spread(run, run.known(1), 1).millis());
    }
  }

  @Test
  void aFixedSaltNeverDeliversItsFalsePositives() {
    int never = 0;
    for (int seed = 1; seed <= 20; seed++) {
      never += new Digests(1_000, 90, seed).bloom(false).exchanges() == 0 ? 1 : 0;
      assertThat(new Digests(1_000, 90, seed).bloom(true).exchanges()).isPositive();
      assertThat(new Digests(1_000, 90, seed).ranges().exchanges()).isEqualTo(1);
    }
    assertThat(never).isPositive();
  }
}
