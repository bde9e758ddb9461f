package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeId;
import dev.troupe.replication.store.Replica.Copying;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.FetchHashes;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.FetchTombstones;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.replication.store.Replica.Forget;
import dev.troupe.replication.store.Replica.Forgotten;
import dev.troupe.replication.store.Replica.Left;
import dev.troupe.replication.store.Replica.Merge;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Rejected;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.replication.store.Replica.Settled;
import dev.troupe.replication.store.Replica.Stored;
import dev.troupe.replication.store.Replica.TakePage;
import dev.troupe.replication.store.Replica.Update;
import dev.troupe.replication.store.Replica.Updated;
import dev.troupe.replication.store.ReplicaState.Decision;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReplicaStateTest {
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N2 = new NodeId("n2");
  private static final VersionVector NOTHING = VersionVector.EMPTY;

  private int names;
  private ReplicaState here = home(N1, 1_000);

  /** Returns the only replica of a partition, which has nothing to copy. */
  private ReplicaState home(NodeId self, int maxSiblingBytes, NodeId... others) {
    return new ReplicaState(self, List.of(others), maxSiblingBytes, () -> self + "~" + ++names);
  }

  private <R> R persistAndReply(Decision<R> decision) {
    decision.events().forEach(here::apply);
    return decision.reply();
  }

  private Reply put(String key, String value, VersionVector seen) {
    return persistAndReply(
        here.update(
            new Update(
                1, 0, key, Content.of(Bytes.of(value)), seen, null, Optional.empty(), 0, false),
            true));
  }

  private Reply merge(String key, Siblings<Content> state) {
    return persistAndReply(here.merge(new Merge(1, 0, key, state, null)));
  }

  private Siblings<Content> stored(String key) {
    return ((Fetched) here.fetch(new Fetch(1, 0, key, null, false, 0))).state();
  }

  private static Dot dot(Reply reply) {
    return ((Updated) reply).dot();
  }

  @Test
  void everyWriteOfAPartitionHasADotOfItsOwnWhateverTheKey() {
    assertThat(dot(put("a", "1", NOTHING))).isEqualTo(new Dot("n1~1", 1));
    assertThat(dot(put("b", "2", NOTHING))).isEqualTo(new Dot("n1~1", 2));
    assertThat(dot(put("a", "3", NOTHING))).isEqualTo(new Dot("n1~1", 3));
  }

  private List<Stored> oldTombstones(long now) {
    return ((Settled) persistAndReply(here.tombstones(new FetchTombstones(1, 0, now, 100, null))))
        .beyond();
  }

  private void delete(String key, long token) {
    var tombstone = new Content(Optional.empty(), token);
    persistAndReply(
        here.update(
            new Update(
                1, 0, key, tombstone, stored(key).context(), null, Optional.empty(), 0, false),
            true));
  }

  @Test
  void keyWrittenDuringCollectionRemains() {
    put("a", "1", NOTHING);
    put("b", "2", NOTHING);
    delete("a", 0);
    delete("b", 0);
    assertThat(oldTombstones(1000)).isEmpty();
    assertThat(oldTombstones(1099)).isEmpty();
    var old = oldTombstones(1100);
    assertThat(old).extracting(Stored::key).containsExactly("a", "b");
    put("a", "3", stored("a").context());
    assertThat(persistAndReply(here.forget(new Forget(1, 0, old, null))))
        .isEqualTo(new Settled(1, new NodeId("n1"), List.of(), 0, 1));
    assertThat(stored("a").values()).containsExactly(Content.of(Bytes.of("3")));
    assertThat(stored("b")).isEqualTo(Siblings.none());
  }

  /** Otherwise an earlier token would be accepted again. */
  @Test
  void tombstoneWithATokenIsNeverCollected() {
    put("a", "1", NOTHING);
    delete("a", 7);
    oldTombstones(1000);
    assertThat(oldTombstones(2000)).isEmpty();
  }

  @Test
  void aMergeThatBringsNothingNewIsAnsweredWithoutAnEvent() {
    put("a", "1", NOTHING);
    var known = here.merge(new Merge(1, 0, "a", stored("a"), null));
    assertThat(known.events()).isEmpty();
    assertThat(known.reply()).isInstanceOf(Replica.Merged.class);
  }

  @Test
  void anOldCopyAfterADeleteBringsNothingBack() {
    put("a", "milk", NOTHING);
    var old = stored("a");
    persistAndReply(
        here.update(
            new Update(
                1, 0, "a", Content.TOMBSTONE, old.context(), null, Optional.empty(), 0, false),
            true));
    merge("a", old);
    assertThat(stored("a").values()).containsExactly(Content.TOMBSTONE);
  }

  /** Such dots were lost by a disk that ignored an fsync, or made up by a client. */
  @Test
  void unknownOwnDotsForceANewName() {
    for (long claimed : List.of(2L, 9L, Long.MAX_VALUE)) {
      here = home(N1, 1_000);
      String first = dot(put("a", "1", NOTHING)).replica();
      String second = dot(put("a", "2", NOTHING.with(new Dot(first, claimed)))).replica();
      assertThat(second).isNotEqualTo(first);
      merge("a", new Siblings<>(NOTHING.with(new Dot(second, claimed)), List.of()));
      assertThat(dot(put("a", "3", NOTHING)).replica()).isNotEqualTo(first).isNotEqualTo(second);
      assertThat(stored("a").values()).containsExactly(Content.of(Bytes.of("3")));
    }
  }

  @Test
  void dataOfEarlierVersionsContinuesUnderTheNodeId() {
    here = home(N1, 1_000, N2);
    var old = Siblings.<Content>none().update(NOTHING, Content.of(Bytes.of("1")), "n1");
    here.apply(new Stored("a", old));
    assertThat(stored("a")).isEqualTo(old);
    assertThat(dot(put("a", "2", NOTHING))).isEqualTo(new Dot("n1", 2));
    here =
        home(N1, 1_000, N2)
            .restore(
                new ReplicaSnapshot(
                    7,
                    List.of(new Stored("a", old)),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    0));
    assertThat(stored("a")).isEqualTo(old);
    assertThat(dot(put("a", "2", NOTHING))).isEqualTo(new Dot("n1", 8));
  }

  /** An earlier version wrote this counter, and then stopped its node at every further write. */
  @Test
  void counterOverflowForcesANewName() {
    var all = NOTHING.with(new Dot("n1", Long.MAX_VALUE));
    here.apply(new Stored("a", new Siblings<>(all, List.of())));
    assertThat(dot(put("a", "2", NOTHING))).isEqualTo(new Dot("n1~1", 1));
  }

  @Test
  void partitionIsCopiedPageByPageFromAllOthers() {
    var n3 = new NodeId("n3");
    var source = home(N2, 1_000);
    here = source;
    for (int i = 0; i < 50; i++) {
      put("k" + i % 40, "x".repeat(i * 10), NOTHING);
    }
    here = home(N1, 1_000, N2, n3);
    put("k7", "meanwhile", NOTHING);
    String from = "";
    int pages = 0;
    for (boolean last = false; !last; pages++) {
      var page = source.page(new FetchPage(1, 0, from, null, 0));
      assertThat(
              page.keys().size() == 1 || page.keys().stream().mapToInt(Stored::size).sum() <= 1_000)
          .isTrue();
      persistAndReply(here.take(new TakePage(0, page, null)));
      assertThat(here.fetch(new Fetch(1, 0, "k1", null, false, 0))).isInstanceOf(Copying.class);
      var after = home(N1, 1_000, N2, n3).restore(here.snapshot());
      assertThat(after.copying()).as("it goes on after a crash").isEqualTo(here.copying());
      here = after;
      from = here.copying().getOrDefault(N2, "");
      last = page.last();
    }
    assertThat(pages).isGreaterThan(10);
    assertThat(here.copying()).containsOnlyKeys(n3);
    persistAndReply(here.take(new TakePage(0, new Page(1, n3, List.of(), true), null)));
    for (int i = 0; i < 40; i++) {
      assertThat(stored("k" + i).values()).containsAll(source.stored("k" + i).values());
    }
    assertThat(stored("k7").versions()).hasSize(source.stored("k7").versions().size() + 1);
  }

  @Test
  void siblingsAreRefusedBeforeTheyOutgrowAMessageAndAMergedOneIsTaken() {
    Reply last = null;
    for (int i = 0; i < 20; i++) {
      last = put("a", "x".repeat(100), NOTHING);
    }
    assertThat(((Rejected) last).why()).contains("max-sibling-bytes").contains("read the key");
    assertThat(stored("a").versions()).hasSize(4);
    assertThat(put("a", "merged", stored("a").context())).isInstanceOf(Updated.class);
    assertThat(stored("a").values()).containsExactly(Content.of(Bytes.of("merged")));
  }

  /** Each replica adds at most its limit, in any order of merges. */
  @Tag("slow")
  @Test
  void siblingsStayWithinTheLimitTimesTheReplicas() {
    for (int seed = 0; seed < 200; seed++) {
      var random = new SplittableRandom(seed);
      ReplicaState[] homes = {home(N1, 1_000), home(N2, 1_000), home(new NodeId("n3"), 1_000)};
      VersionVector seen = NOTHING;
      for (int i = 0; i < 300; i++) {
        here = homes[random.nextInt(3)];
        switch (random.nextInt(6)) {
          case 0 -> merge("a", homes[random.nextInt(3)].stored("a"));
          case 1 -> seen = stored("a").context();
          case 2 -> put("a", "x".repeat(random.nextInt(800)), seen);
          default -> put("a", "x".repeat(random.nextInt(800)), NOTHING);
        }
        assertThat(stored("a").values().stream().mapToInt(Content::size).sum())
            .isLessThanOrEqualTo(3_000);
      }
    }
  }

  /** A snapshot at any point changes no later decision, and no dot is reused. */
  @Test
  void aPartitionRestoredFromASnapshotDecidesAlikeAndGivesNoDotAgain() {
    for (int seed = 0; seed < 50; seed++) {
      var random = new SplittableRandom(seed);
      here = home(N1, 100_000);
      var given = new TreeSet<>(List.of(dot(put("k0", "first", NOTHING))));
      for (int i = 0; i < 100; i++) {
        String key = "k" + random.nextInt(3);
        var seen = random.nextBoolean() ? NOTHING : stored(key).context();
        if (random.nextInt(4) == 0) {
          var restored = home(N1, 100_000).restore(here.snapshot());
          var next =
              new Update(1, 0, key, Content.TOMBSTONE, seen, null, Optional.empty(), 0, false);
          assertThat(restored.update(next, true)).isEqualTo(here.update(next, true));
          here = restored;
        }
        assertThat(given.add(dot(put(key, "v" + i, seen)))).isTrue();
      }
    }
  }

  /** Once tombstones are collected, only the snapshot has the counter. */
  @Test
  void theCounterDoesNotFallWithTheKeys() {
    here =
        home(N1, 1_000)
            .restore(
                new ReplicaSnapshot(
                    41, List.of(), Optional.empty(), List.of(), Optional.empty(), 0));
    assertThat(dot(put("a", "1", NOTHING))).isEqualTo(new Dot("n1", 42));
  }

  /** The same holds if the merge arrives first. */
  @Test
  void lateMergeRestoresNoFencedWrite() {
    var old = new Content(Optional.of(Bytes.of("old")), 1);
    var young = new Content(Optional.of(Bytes.of("new")), 2);
    var copy = Siblings.<Content>none().update(NOTHING, old, "n2");
    merge("a", copy);
    persistAndReply(
        here.update(new Update(1, 0, "a", young, NOTHING, null, Optional.empty(), 0, false), true));
    assertThat(stored("a").values()).containsExactly(young);
    merge("a", Siblings.<Content>none().update(NOTHING, old, "n3"));
    assertThat(stored("a").values()).containsExactly(young);
    assertThat(
            persistAndReply(
                here.update(
                    new Update(1, 0, "a", old, NOTHING, null, Optional.empty(), 0, false), true)))
        .isInstanceOf(Rejected.class);
  }

  private List<Long> hashes() {
    return here.hashes(new FetchHashes(1, 0, List.of(""), null)).below().getFirst();
  }

  @Test
  void hashesMatchTheStoredKeys() {
    put("ale", "1", NOTHING);
    var before = hashes();
    put("beer", "2", NOTHING);
    assertThat(hashes()).isNotEqualTo(before);
    here.apply(new Forgotten(List.of("beer")));
    assertThat(hashes()).isEqualTo(before);
    here.apply(new Left());
    assertThat(hashes()).containsOnly(0L);
  }
}
