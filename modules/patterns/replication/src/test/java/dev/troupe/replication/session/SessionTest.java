package dev.troupe.replication.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.hints.Cluster;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.Store.Found;
import dev.troupe.replication.store.Store.GetReply;
import dev.troupe.replication.store.Store.NotEnough;
import dev.troupe.replication.store.Store.PutReply;
import dev.troupe.replication.store.Store.Written;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client with a session that uses each replica in turn, and another client without one. */
class SessionTest {

  private static final String KEY = "profile";

  private final Cluster cluster =
      Cluster.comparing(
          1, new AntiEntropySettings(Duration.ofDays(30), 1_000_000, Duration.ofDays(60)));
  private final List<NodeId> homes = cluster.homes(KEY);
  private Session session = Session.NEW;

  @AfterEach
  void close() {
    cluster.close();
  }

  private GetReply get(NodeId at) {
    var reply =
        cluster.<Store.Command, GetReply>ask(at, Store.KEY, to -> session.get(KEY, Level.ONE, to));
    session = Session.parse(session.after(reply).text());
    return reply;
  }

  private PutReply put(NodeId at, String value) {
    var reply =
        cluster.<Store.Command, PutReply>ask(
            at, Store.KEY, to -> session.put(KEY, Bytes.of(value), Level.ONE, to));
    session = Session.parse(session.after(reply).text());
    return reply;
  }

  private static Content value(String text) {
    return Content.of(Bytes.of(text));
  }

  private static List<Content> values(GetReply reply) {
    return ((Found) reply).siblings().values();
  }

  /** The third replica misses the write, and serves the next read. */
  @Test
  void aReadShowsWhatTheSessionHasWritten() {
    cluster.sim.network().partition(homes.subList(0, 1), homes.subList(2, 3));
    assertThat(put(homes.get(0), "ada")).isInstanceOf(Written.class);
    GetReply without =
        cluster.<Store.Command, GetReply>ask(
            homes.get(2), Store.KEY, to -> new Store.Get(KEY, Level.ONE, to));
    assertThat(values(without)).as("its own disk is the first to answer").isEmpty();
    assertThat(values(get(homes.get(2)))).containsExactly(value("ada"));
  }

  @Test
  void readsAreMonotonic() {
    cluster.sim.network().partition(homes.subList(0, 1), homes.subList(2, 3));
    cluster.put(homes.get(0), KEY, "ada", VersionVector.EMPTY, Level.QUORUM);
    assertThat(values(get(homes.get(0)))).containsExactly(value("ada"));
    assertThat(values(get(homes.get(2)))).containsExactly(value("ada"));
  }

  @Test
  void readFailsIfNoAvailableReplicaIsFreshEnough() {
    cluster.sim.network().partition(homes.subList(0, 2), homes.subList(2, 3));
    put(homes.get(0), "ada");
    assertThat(get(homes.get(2)))
        .isEqualTo(new NotEnough(KEY, List.of(homes.get(2)), homes.size()));
  }

  /** There is no read between the writes. */
  @Test
  void aWriteReplacesTheLastOneOfTheSession() {
    put(homes.get(0), "ada");
    put(homes.get(0), "ada l.");
    put(homes.get(1), "ada lovelace");
    assertThat(values(get(homes.get(2)))).containsExactly(value("ada lovelace"));
  }

  /** The session never read the other client's write, so it does not replace it. */
  @Test
  void unseenWritesOfOthersRemain() {
    cluster.put(homes.get(0), KEY, "bob", VersionVector.EMPTY, Level.ALL);
    put(homes.get(0), "ada");
    put(homes.get(0), "ada l.");
    assertThat(values(get(homes.get(0)))).containsExactlyInAnyOrder(value("bob"), value("ada l."));
    put(homes.get(0), "both");
    assertThat(values(get(homes.get(0)))).containsExactly(value("both"));
  }

  /**
   * All replicas have replied, so a version that they collected or lost does not block the read.
   */
  @Test
  void readDoesNotWaitForVersionsThatNoReplicaHas() {
    var seen = VersionVector.EMPTY.with(new Dot("lost", 3));
    session = session.after(new Found(KEY, new Siblings<Content>(seen, List.of()), List.of()));
    assertThat(values(get(homes.get(0)))).isEmpty();
  }

  @Test
  void readAndWriteRepliesCommute() {
    var read = VersionVector.EMPTY.with(new Dot("n1", 3));
    var found = new Found(KEY, new Siblings<Content>(read, List.of()), List.of());
    var written = new Written(KEY, new Dot("n1", 5), List.of());
    assertThat(Session.NEW.after(found).after(written))
        .isEqualTo(Session.NEW.after(written).after(found));
  }

  @Test
  void sessionKeepsRecentKeysAndFitsACookie() {
    var many = Session.NEW;
    for (int i = 0; i < 500; i++) {
      many = many.after(new Written("key-" + i, new Dot("node-1~k2x", 1 + i), List.of()));
      assertThat(many.text()).matches("[A-Za-z0-9_-]{1,3000}");
      assertThat(Session.parse(many.text())).isEqualTo(many);
    }
    assertThat(many.toString()).contains("key-499", "key-460").doesNotContain("key-1,");
  }

  /** Any changed text is either a valid session or rejected with a reason. */
  @Test
  void aChangedTextIsRefused() {
    String text = Session.NEW.after(new Written(KEY, new Dot("n1", 5), List.of())).text();
    var random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      var changed = new StringBuilder(text);
      for (int changes = random.nextInt(3); changes >= 0; changes--) {
        int at = random.nextInt(changed.length());
        switch (random.nextInt(3)) {
          case 0 -> changed.setCharAt(at, (char) (33 + random.nextInt(94)));
          case 1 -> changed.deleteCharAt(at);
          default -> changed.insert(at, (char) random.nextInt(300));
        }
      }
      if (!changed.toString().equals(text)) {
        assertThatThrownBy(() -> Session.parse(changed.toString()))
            .as(changed.toString())
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("Pass the session of the last response");
      }
    }
  }

  @Test
  void writeAtReplicaThatMissedThePreviousOneStillReplacesIt() {
    cluster.sim.network().partition(homes.subList(0, 1), homes.subList(2, 3));
    put(homes.get(0), "secret");
    cluster.sim.network().healAll();
    assertThat(put(homes.get(2), "public")).isInstanceOf(Written.class);
    assertThat(homes)
        .allMatch(it -> cluster.stored(it, KEY).values().equals(List.of(value("public"))));
  }

  @Test
  void writeAtLevelOneSucceedsWhileThePreviousOneIsUnavailable() {
    cluster.sim.network().partition(homes.subList(0, 1), homes.subList(1, 3));
    put(homes.get(0), "first");

    assertThat(put(homes.get(1), "second")).isInstanceOf(Written.class);
  }

  @Test
  void siblingOfAnUnavailableWriteStaysUntilTheSessionHasReadIt() {
    cluster.sim.network().partition(homes.subList(0, 1), homes.subList(1, 3));
    put(homes.get(0), "first");
    put(homes.get(1), "second");
    cluster.sim.network().healAll();
    cluster.sim.runFor(Duration.ofSeconds(10));

    put(homes.get(0), "third");
    assertThat(values(get(homes.get(0)))).containsExactlyInAnyOrder(value("first"), value("third"));

    put(homes.get(0), "fourth");
    assertThat(values(get(homes.get(0)))).containsExactly(value("fourth"));
  }

  @Test
  void writeWaitsForASlowReplicaThatHasThePreviousOne() {
    cluster.sim.network().partition(homes.subList(0, 1), homes.subList(1, 3));
    put(homes.get(0), "secret");
    cluster.node(homes.get(0)).pause();
    cluster.sim.network().healAll();
    cluster.sim.after(Duration.ofMillis(300), cluster.node(homes.get(0))::resume);

    assertThat(put(homes.get(1), "public")).isInstanceOf(Written.class);

    assertThat(cluster.stored(homes.get(0), KEY).values()).containsExactly(value("public"));
  }

  @Test
  void quorumWriteIsNotAppliedWhileThePreviousOneIsUnavailable() {
    cluster.sim.network().partition(homes.subList(0, 2), homes.subList(2, 3));
    put(homes.get(0), "secret");

    PutReply reply =
        cluster.ask(homes.get(2), Store.KEY, to -> session.delete(KEY, Level.QUORUM, to));

    assertThat(reply).isInstanceOf(NotEnough.class);
    assertThat(cluster.stored(homes.get(2), KEY).values()).isEmpty();
  }

  @Test
  void writeProceedsIfNoReplicaHasThePreviousOne() {
    session = session.after(new Written(KEY, new Dot("n1~lost", 7), homes));
    assertThat(put(homes.get(2), "ada")).isInstanceOf(Written.class);
  }
}
