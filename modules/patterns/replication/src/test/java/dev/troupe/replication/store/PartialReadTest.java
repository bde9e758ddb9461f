package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Effect.Answer;
import dev.troupe.replication.store.Effect.SendFetch;
import dev.troupe.replication.store.Replica.Copying;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A read asks two of three replicas, and the third if those are not enough. */
class PartialReadTest {

  private static final Siblings<Content> MILK =
      Siblings.<Content>none().update(VersionVector.EMPTY, Content.of(Bytes.of("milk")), "n1");
  private static final long LATE = Duration.ofMillis(100).toNanos();

  private CoordinatorState state;
  private List<NodeId> homes;

  /** The first read asks all replicas. */
  @BeforeEach
  void readOnce() {
    var settings = Settings.store("");
    homes = settings.ring().homes(settings.ring().partition("k"));
    state = new CoordinatorState(homes.getFirst(), settings, settings.ring().directory());
    assertThat(read(1, VersionVector.EMPTY)).hasSize(3);
  }

  private List<NodeId> read(long id, VersionVector seen) {
    return asked(state.read(id, "k", seen, Level.QUORUM, 0));
  }

  private static List<NodeId> asked(List<Effect> effects) {
    return effects.stream()
        .filter(SendFetch.class::isInstance)
        .map(effect -> ((SendFetch) effect).replica())
        .toList();
  }

  private List<Effect> tells(long id, NodeId home, Siblings<Content> what) {
    return state.heard(new Fetched(id, home, what));
  }

  @Test
  void thisNodeIsAskedAndTheOthersInTurn() {
    var second = read(2, VersionVector.EMPTY);
    var third = read(3, VersionVector.EMPTY);
    assertThat(second).hasSize(2).startsWith(homes.getFirst());
    assertThat(third).hasSize(2).startsWith(homes.getFirst()).isNotEqualTo(second);
  }

  @Test
  void everyTenthReadAsksAllReplicas() {
    for (int id = 2; id <= 10; id++) {
      assertThat(read(id, VersionVector.EMPTY)).hasSize(2);
    }
    assertThat(read(11, VersionVector.EMPTY)).hasSize(3);
  }

  @Test
  void unavailableReplicaIsNotAsked() {
    state.unhealthy(homes.get(1));
    assertThat(read(2, VersionVector.EMPTY)).containsExactly(homes.get(0), homes.get(2));
    assertThat(read(3, VersionVector.EMPTY)).containsExactly(homes.get(0), homes.get(2));
  }

  /** Later reads do not wait for a replica that has timed out. */
  @Test
  void slowReplicaIsReplacedAndThenAvoided() {
    var two = read(2, VersionVector.EMPTY);
    tells(2, homes.getFirst(), MILK);
    assertThat(asked(state.wakeup(LATE))).hasSize(1).doesNotContainAnyElementsOf(two);
    for (int id = 3; id < 8; id++) {
      assertThat(read(id, VersionVector.EMPTY)).doesNotContain(two.getLast());
    }
  }

  @Test
  void sessionReadWidensAtOnceIfReplicasAreBehind() {
    var two = read(2, MILK.context());
    assertThat(tells(2, two.get(0), Siblings.none())).isEmpty();
    assertThat(asked(tells(2, two.get(1), Siblings.none())))
        .hasSize(1)
        .doesNotContainAnyElementsOf(two);
  }

  /** The partition has other replicas now, so the read does not wait for the former ones. */
  @Test
  void retriedReadIgnoresItsEarlierAttempt() {
    var two = read(2, VersionVector.EMPTY);
    assertThat(asked(state.again(2, two.getLast()))).hasSize(3);
    assertThat(asked(state.wakeup(LATE))).isEmpty();
    assertThat(read(3, VersionVector.EMPTY)).isNotEqualTo(two);
  }

  @Test
  void copyingReplicaIsReplacedAtOnce() {
    var two = read(2, VersionVector.EMPTY);
    var effects = state.heard(new Copying(2, two.getLast()));
    assertThat(asked(effects)).hasSize(1).doesNotContainAnyElementsOf(two);
    tells(2, two.getFirst(), MILK);
    assertThat(tells(2, asked(effects).getFirst(), MILK))
        .hasSize(1)
        .first()
        .isInstanceOf(Answer.class);
  }
}
