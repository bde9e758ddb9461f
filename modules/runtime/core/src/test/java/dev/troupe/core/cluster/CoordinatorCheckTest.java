package dev.troupe.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class CoordinatorCheckTest {

  @Test
  void managerWithoutASingletonLacksItsCoordinator() {
    assertThat(Watchdog.lacksCoordinator(Set.of("CartCoordinator"), Set.of())).isTrue();
  }

  @Test
  void regionOfATypeWhoseNameEndsInCoordinatorIsNoManager() {
    var named = Set.of("SagaCoordinator", "SagaCoordinatorCoordinator");

    assertThat(Watchdog.lacksCoordinator(named, Set.of("SagaCoordinatorCoordinator"))).isFalse();
    assertThat(Watchdog.lacksCoordinator(named, Set.of())).isTrue();
  }
}
