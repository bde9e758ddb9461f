package dev.troupe.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class CoordinatorCheckTest {

  @Test
  void managerWithoutASingletonLacksItsCoordinator() {
    assertThat(Watchdog.idleManagers(Set.of("CartCoordinator"), Set.of()))
        .containsExactly("CartCoordinator");
  }

  @Test
  void regionOfATypeWhoseNameEndsInCoordinatorIsNoManager() {
    var named = Set.of("SagaCoordinator", "SagaCoordinatorCoordinator");

    assertThat(Watchdog.idleManagers(named, Set.of("SagaCoordinatorCoordinator"))).isEmpty();
    assertThat(Watchdog.idleManagers(named, Set.of()))
        .containsExactly("SagaCoordinatorCoordinator");
  }
}
