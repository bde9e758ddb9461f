package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Effect.Answer;
import dev.troupe.replication.store.Effect.SendMerge;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.replication.store.Replica.Merged;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a read repairs stale replicas. */
class ReadRepairTest {

  private static final Siblings<Content> NOTHING = Siblings.none();
  private static final Siblings<Content> MILK =
      NOTHING.update(VersionVector.EMPTY, Content.of(Bytes.of("milk")), "n1");
  private static final Siblings<Content> TEA =
      NOTHING.update(VersionVector.EMPTY, Content.of(Bytes.of("tea")), "n2");

  private CoordinatorState state;
  private List<NodeId> homes;

  private void reading(String repair) {
    var settings = Settings.store("max-requests = 3, read-repair = " + repair);
    homes = settings.ring().homes(settings.ring().partition("k"));
    state = new CoordinatorState(new NodeId("client"), settings, settings.ring().directory());
    state.read(1, "k", Level.QUORUM, 0);
  }

  private List<Effect> told(int home, Siblings<Content> what) {
    return state.heard(new Fetched(1, homes.get(home), what));
  }

  private Answer answer(Siblings<Content> what, int... by) {
    return new Answer(1, new Found("k", what, Arrays.stream(by).mapToObj(homes::get).toList()));
  }

  private SendMerge mend(int home, Siblings<Content> what) {
    return new SendMerge(homes.get(home), 1, "k", what);
  }

  @Test
  void staleReplicaIsRepairedInTheBackground() {
    reading("background");
    assertThat(told(0, MILK)).isEmpty();
    assertThat(told(1, NOTHING)).containsExactly(answer(MILK, 0, 1), mend(1, MILK));
    assertThat(told(2, NOTHING)).as("it was late").containsExactly(mend(2, MILK));
  }

  /** Two replicas with concurrent writes both receive the siblings. */
  @Test
  void lateReplyMayTriggerFurtherRepair() {
    reading("background");
    told(0, MILK);
    assertThat(told(1, MILK)).containsExactly(answer(MILK, 0, 1));
    var both = MILK.sync(TEA);
    assertThat(told(2, TEA)).containsExactlyInAnyOrder(mend(0, both), mend(1, both), mend(2, both));
  }

  @Test
  void equalReplicasAreNotRepaired() {
    reading("background");
    told(0, MILK);
    assertThat(told(1, MILK)).hasSize(1);
    assertThat(told(2, MILK)).isEmpty();
  }

  /** Otherwise the next read, from the two other replicas, would miss the value. */
  @Test
  void blockingRepairPersistsTheResultOnAQuorum() {
    reading("blocking");
    told(0, NOTHING);
    assertThat(told(1, MILK)).containsExactly(mend(0, MILK));
    assertThat(state.heard(new Merged(1, homes.get(0)))).containsExactly(answer(MILK, 0, 1));
  }

  /**
   * The replica's first repair had an older state, so its acknowledgement does not cover the
   * second.
   */
  @Test
  void onlyTheLatestRepairCounts() {
    reading("blocking");
    told(0, NOTHING);
    told(1, MILK);
    var both = MILK.sync(TEA);
    told(2, TEA);
    assertThat(state.heard(new Merged(1, homes.get(0)))).isEmpty();
    assertThat(state.heard(new Merged(1, homes.get(1)))).isEmpty();
    assertThat(state.heard(new Merged(1, homes.get(0)))).containsExactly(answer(both, 0, 1, 2));
  }

  @Test
  void blockingReadFailsIfItsRepairFails() {
    reading("blocking");
    told(0, NOTHING);
    told(1, MILK);
    assertThat(state.wakeup(Duration.ofSeconds(2).toNanos()))
        .containsExactly(new Answer(1, new NotEnough("k", List.of(homes.get(1)), 2)));
  }

  /** Completed reads do not count towards the limit, even while a replica is down. */
  @Test
  void repairingReadsDoNotCountAsInFlight() {
    reading("background");
    for (int id = 2; id <= 4991; id++) { // every tenth read asks all replicas
      state.read(id, "k", Level.ONE, 0);
      assertThat(state.heard(new Fetched(id, homes.get(0), MILK))).hasSize(1);
    }
    assertThat(state.heard(new Fetched(11, homes.get(1), NOTHING))).as("too long ago").isEmpty();
    assertThat(state.heard(new Fetched(4991, homes.get(1), NOTHING))).hasSize(1);
  }

  @Test
  void readRepairCanBeDisabled() {
    reading("off");
    told(0, MILK);
    assertThat(told(1, NOTHING)).containsExactly(answer(MILK, 0, 1));
    assertThat(told(2, NOTHING)).isEmpty();
  }
}
