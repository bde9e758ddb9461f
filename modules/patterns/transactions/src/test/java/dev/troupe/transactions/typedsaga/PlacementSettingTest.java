package dev.troupe.transactions.typedsaga;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.transactions.saga.SagaStatus;
import org.junit.jupiter.api.Test;

class PlacementSettingTest extends OneNodeOfSagas {
  @Test
  void leaderPlacementHasNoEffectOnAJournalWithoutLeaders() {
    settings = "troupe.saga.placement = leader";
    flow.step("ship", it -> slowly(ofSeconds(5), "ship")).asPivot();
    start(65);
    sim.runFor(ofSeconds(5));
    assertThat(calls).hasSize(64);
    assertThat(after(ofSeconds(10), 64).status()).isEqualTo(SagaStatus.COMPLETED);
  }
}
