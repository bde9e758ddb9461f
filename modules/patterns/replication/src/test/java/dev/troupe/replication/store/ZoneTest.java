package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Effect.SendFetch;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.time.version.Siblings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two replicas are in the coordinator's zone, and one is in another. */
class ZoneTest {

  private static final long LATE = Duration.ofMillis(100).toNanos();

  private final List<NodeId> homes = homes();
  private final StoreSettings settings =
      Settings.store(
          "zones { here = [client, %s, %s], there = [%s] }"
              .formatted(homes.get(0), homes.get(2), homes.get(1)));
  private final CoordinatorState state =
      new CoordinatorState(new NodeId("client"), settings, settings.ring().directory());

  private static List<NodeId> homes() {
    var ring = Settings.store("").ring();
    return ring.homes(ring.partition("k"));
  }

  private static List<NodeId> asked(List<Effect> effects) {
    return effects.stream()
        .filter(SendFetch.class::isInstance)
        .map(effect -> ((SendFetch) effect).replica())
        .toList();
  }

  private List<Effect> tells(int home) {
    return state.heard(new Fetched(1, homes.get(home), Siblings.none()));
  }

  @Test
  void localZoneIsAskedFirstAndOthersWhenItIsSlow() {
    assertThat(asked(state.read(1, "k", Level.QUORUM, 0)))
        .containsExactly(homes.get(0), homes.get(2));
    tells(0);
    assertThat(state.wakeAt()).hasValue(LATE);
    assertThat(asked(state.wakeup(LATE))).containsExactly(homes.get(1));
    assertThat(tells(1)).hasSize(1);
  }

  @Test
  void timelyReadStaysInItsZone() {
    state.read(1, "k", Level.QUORUM, 0);
    tells(0);
    assertThat(tells(2)).hasSize(1);
    assertThat(asked(state.wakeup(LATE))).isEmpty();
  }

  /** The replica in the other zone receives the write, but does not count. */
  @Test
  void levelZoneNeedsAMajorityOfTheZone() {
    assertThat(asked(state.read(1, "k", Level.ZONE, 0))).doesNotContain(homes.get(1));
    assertThat(tells(1)).isEmpty();
    assertThat(tells(0)).isEmpty();
    assertThat(tells(2)).hasSize(1);
  }

  @Test
  void zoneWithoutReplicasCountsAll() {
    var far = new CoordinatorState(new NodeId("elsewhere"), settings, settings.ring().directory());
    assertThat(asked(far.read(1, "k", Level.ZONE, 0))).hasSize(3);
  }

  @Test
  void aNodeIsInOneZone() {
    assertThatThrownBy(() -> Settings.store("zones { a = [n1], b = [n1] }"))
        .hasMessageContaining("n1 is listed twice");
  }
}
