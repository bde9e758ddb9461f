package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
  private static final NodeId N2 = new NodeId("n2");

  private final RoundTrips trips = new RoundTrips(500);

  @Test
  void allowanceGrowsOnlyAfterEightSlowerRoundTrips() {
    roundTrip(1, 10);
    for (int request = 2; request <= 9; request++) {
      assertThat(trips.allowance(N2)).isEqualTo(20);
      roundTrip(request, 200);
    }
    assertThat(trips.allowance(N2)).isEqualTo(400);
  }

  @Test
  void lostAndOverdueRequestsAreNotMeasured() {
    trips.sent(N2, 1, 0);
    roundTrip(2, 501);
    assertThat(trips.allowance(N2)).isZero();

    roundTrip(3, 200);
    assertThat(trips.allowance(N2)).isEqualTo(400);
  }

  @Test
  void secondMessageOfARequestIsNotMeasured() {
    roundTrip(1, 200);
    trips.sent(N2, 1, 1_200);
    trips.replied(N2, 1, 1_201);
    assertThat(trips.allowance(N2)).isEqualTo(400);
  }

  private void roundTrip(long request, long duration) {
    trips.sent(N2, request, request * 1_000);
    trips.replied(N2, request, request * 1_000 + duration);
  }
}
