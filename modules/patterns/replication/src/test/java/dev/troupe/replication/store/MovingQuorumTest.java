package dev.troupe.replication.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.hints.Cluster;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Homes;
import dev.troupe.replication.store.Replica.Command;
import dev.troupe.replication.store.Replica.Fetch;
import dev.troupe.replication.store.Replica.FetchPage;
import dev.troupe.replication.store.Replica.Fetched;
import dev.troupe.replication.store.Replica.Outdated;
import dev.troupe.replication.store.Replica.Page;
import dev.troupe.replication.store.Replica.Reply;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.Siblings;
import dev.troupe.time.version.VersionVector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** Quorums among the current and next replicas while a partition moves. */
class MovingQuorumTest {

  private static final List<NodeId> ALL = Stream.of("a", "b", "c", "d").map(NodeId::new).toList();
  private static final Homes BEFORE = Homes.of(1, ALL.subList(0, 3));
  private static final Homes MOVING = BEFORE.movingTo(List.of(ALL.get(0), ALL.get(1), ALL.get(3)));
  private static final Homes AFTER = MOVING.moved();

  private static List<List<NodeId>> quorums(Homes homes) {
    var tally = new Tally(homes, Level.QUORUM, Zone.NONE);
    return IntStream.range(0, 1 << ALL.size())
        .mapToObj(
            set ->
                IntStream.range(0, ALL.size())
                    .filter(i -> (set >> i & 1) == 1)
                    .mapToObj(ALL::get)
                    .toList())
        .filter(tally::isEnough)
        .toList();
  }

  private static List<String> apart(Homes writer, Homes reader) {
    var found = new ArrayList<String>();
    for (var written : quorums(writer)) {
      for (var read : quorums(reader)) {
        if (Collections.disjoint(written, read)) {
          found.add(written + " and " + read);
        }
      }
    }
    return found;
  }

  @Test
  void quorumsOfAdjacentEpochsMeet() {
    assertThat(apart(BEFORE, MOVING)).isEmpty();
    assertThat(apart(MOVING, MOVING)).isEmpty();
    assertThat(apart(MOVING, AFTER)).isEmpty();
    assertThat(apart(BEFORE, AFTER)).as("so there is a fence").isNotEmpty();
  }

  /** No write was made to the next replicas alone while one of them is still copying. */
  @Test
  void copyingNewReplicaBlocksNoRead() {
    var tally = new Tally(MOVING, Level.QUORUM, Zone.NONE);
    tally.count(ALL.get(0));
    tally.count(ALL.get(2));
    assertThat(tally.isEnough()).isFalse();
    tally.copying(ALL.get(3));
    assertThat(tally.isEnough()).isTrue();
  }

  @Test
  void writeTimesOutAsUnknownIfItsFirstReplicaFailsAfterHandingThePartitionOver() {
    var directory = new Directory(new TreeMap<>(Map.of(0, MOVING)));
    var first = ALL.get(2);
    var coordinator = new CoordinatorState(first, Settings.store("partitions = 1"), directory);
    coordinator.write(1, "k", Content.TOMBSTONE, VersionVector.EMPTY, Level.QUORUM, 0);
    coordinator.heard(new Replica.Given(1, first, new Dot("c", 1), Siblings.none()));
    directory.put(Map.of(0, AFTER));
    coordinator.again(1, ALL.getFirst());
    AFTER.now().forEach(replica -> coordinator.heard(new Replica.Merged(1, replica)));

    assertThat(coordinator.wakeup(Long.MAX_VALUE))
        .containsExactly(new Effect.Answer(1, new Store.Unknown("k", first)));
  }

  @Test
  void requestWithOlderEpochIsRejected() {
    var settings = Settings.store("partitions = 4");
    var directory = settings.ring().directory();
    var table = directory.table();
    table.forEach((partition, homes) -> directory.put(Map.of(partition, Homes.of(5, homes.now()))));
    try (var cluster =
        Cluster.running(
            1,
            node ->
                Behaviors.<Object>setup(
                    actor ->
                        new ReplicaHost(
                                node,
                                settings,
                                Plugins.DEFAULT,
                                directory,
                                Optional.of(settings.ring()),
                                from -> {},
                                actor)
                            .start()))) {
      var home = directory.homes(0).now().getFirst();
      assertThat(ask(cluster, home, to -> new Fetch(1, 0, "k", to, false, 4)))
          .isEqualTo(new Outdated(1, home, 5));
      assertThat(ask(cluster, home, to -> new Fetch(1, 0, "k", to, false, 5)))
          .isInstanceOf(Fetched.class);
      var late = VersionVector.EMPTY;
      assertThat(
              ask(
                  cluster,
                  home,
                  to ->
                      new Replica.Update(
                          1, 0, "k", Content.TOMBSTONE, late, to, Optional.empty(), 0, false)))
          .isEqualTo(new Outdated(1, home, 5));
      assertThat(ask(cluster, home, to -> new FetchPage(1, 0, "", to, 6)))
          .as("it has not promised yet what the copier knows")
          .isEqualTo(new Outdated(1, home, 5));
      assertThat(ask(cluster, home, to -> new FetchPage(1, 0, "", to, 5))).isInstanceOf(Page.class);
    }
  }

  private static Reply ask(Cluster cluster, NodeId home, Function<ActorRef<Reply>, Command> asked) {
    return cluster.ask(home, Replica.KEY, asked);
  }
}
