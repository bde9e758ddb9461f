package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Effect.Answer;
import dev.troupe.replication.store.Effect.SendFetch;
import dev.troupe.replication.store.Effect.SendMerge;
import dev.troupe.replication.store.Replica.Digest;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.replication.store.Replica.Merge;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A large value is sent only once if the replicas agree. */
class DigestReadTest {

  private static final Siblings<Content> OLD =
      Siblings.<Content>none()
          .update(VersionVector.EMPTY, Content.of(Bytes.of("a".repeat(5000))), "n1");
  private static final Siblings<Content> NEW =
      OLD.update(OLD.context(), Content.of(Bytes.of("b".repeat(5000))), "n1");

  private CoordinatorState state;
  private List<NodeId> homes;
  private List<Effect> asked;

  @BeforeEach
  void read() {
    var settings = Settings.store("");
    homes = settings.ring().homes(settings.ring().partition("k"));
    state = new CoordinatorState(new NodeId("client"), settings, settings.ring().directory());
    asked = state.read(1, "k", Level.QUORUM, 0);
  }

  private List<Effect> tells(int home, Siblings<Content> what) {
    return state.heard(new Fetched(1, homes.get(home), what));
  }

  private List<Effect> names(int home, Siblings<Content> what) {
    return state.heard(new Digest(1, homes.get(home), Content.name(what)));
  }

  private SendFetch whole(int home) {
    return new SendFetch(homes.get(home), 1, "k", false);
  }

  private Answer answer(Siblings<Content> what, Integer... by) {
    return new Answer(1, new Found("k", what, Stream.of(by).map(homes::get).toList()));
  }

  @Test
  void oneReplicaIsAskedForTheValueAndOthersForDigests() {
    assertThat(asked)
        .containsExactly(
            whole(0),
            new SendFetch(homes.get(1), 1, "k", true),
            new SendFetch(homes.get(2), 1, "k", true));
  }

  @Test
  void matchingDigestCounts() {
    assertThat(tells(0, NEW)).isEmpty();
    assertThat(names(1, NEW)).containsExactly(answer(NEW, 0, 1));
    assertThat(names(2, NEW)).isEmpty();
  }

  @Test
  void digestMayArriveBeforeTheValue() {
    assertThat(names(2, NEW)).isEmpty();
    assertThat(tells(0, NEW)).containsExactly(answer(NEW, 0, 2));
  }

  /** That replica may have a newer value, so its digest alone does not count. */
  @Test
  void differingDigestTriggersAFullRead() {
    tells(0, OLD);
    assertThat(names(1, NEW)).containsExactly(whole(1));
    assertThat(tells(1, NEW))
        .containsExactly(answer(NEW, 0, 1), new SendMerge(homes.get(0), 1, "k", NEW));
  }

  /** The replica that was asked for the value is down, and enough others are up. */
  @Test
  void readDoesNotDependOnTheReplicaAskedForTheValue() {
    assertThat(names(1, NEW)).isEmpty();
    assertThat(names(2, NEW)).containsExactly(whole(2));
    assertThat(tells(2, NEW)).containsExactly(answer(NEW, 2, 1));
  }

  @Test
  void smallValueIsReturnedInsteadOfADigest() {
    var home = new ReplicaState(homes.getFirst(), List.of(), 100_000, () -> "n");
    assertThat(home.fetch(new Fetch(1, 0, "k", null, true, 0))).isInstanceOf(Fetched.class);
    home.merge(new Merge(1, 0, "k", NEW, null)).events().forEach(home::apply);
    assertThat(home.fetch(new Fetch(1, 0, "k", null, true, 0)))
        .isEqualTo(new Digest(1, homes.getFirst(), Content.name(NEW)));
    assertThat(home.fetch(new Fetch(1, 0, "k", null, false, 0))).isInstanceOf(Fetched.class);
  }
}
