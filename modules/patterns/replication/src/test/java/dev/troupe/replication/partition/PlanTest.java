package dev.troupe.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes join and leave at random, and each plans for itself. */
class PlanTest {

  private static final int PARTITIONS = 32;
  private static final int COPIES = 3;

  private static NodeId node(int number) {
    return new NodeId("n" + number);
  }

  private static SortedMap<Integer, Homes> founded() {
    var table = new TreeMap<Integer, Homes>();
    for (int partition = 0; partition < PARTITIONS; partition++) {
      int first = partition;
      var homes = IntStream.range(0, COPIES).mapToObj(i -> node((first + i) % 4)).toList();
      table.put(partition, Homes.of(1, homes));
    }
    return table;
  }

  /** Some moves are still in progress when the next is planned. */
  private static int settle(
      SortedMap<Integer, Homes> table, TreeSet<NodeId> staying, Random random) {
    int moves = 0;
    for (boolean moved = true; moved; ) {
      moved = false;
      for (NodeId self : staying) {
        var next = Plan.fewestMoves(self, table, staying);
        if (next.isPresent()) {
          var homes = next.get().next();
          assertThat(homes).hasSize(COPIES).doesNotHaveDuplicates().contains(self);
          table.compute(next.get().partition(), (any, now) -> now.movingTo(homes));
          moves++;
          moved = true;
        }
      }
      table.replaceAll(
          (any, homes) -> homes.isMoving() && random.nextBoolean() ? homes.moved() : homes);
      moved |= table.values().stream().anyMatch(Homes::isMoving);
      assertThat(moves).as("it ends").isLessThan(1000);
    }
    return moves;
  }

  private static List<Long> loads(SortedMap<Integer, Homes> table, TreeSet<NodeId> nodes) {
    return nodes.stream()
        .map(node -> table.values().stream().filter(it -> it.now().contains(node)).count())
        .sorted()
        .toList();
  }

  @Tag("slow")
  @Test
  void sharesBecomeEvenWithMinimalMoves() {
    var random = new Random(5);
    for (int round = 0; round < 50; round++) {
      var table = founded();
      var staying = new TreeSet<>(List.of(node(0), node(1), node(2), node(3)));
      for (int change = 0; change < 10; change++) {
        long must;
        if (staying.size() <= COPIES || random.nextBoolean()) {
          staying.add(node(4 + change));
          must = PARTITIONS * COPIES / staying.size() + 1;
        } else {
          var gone = new ArrayList<>(staying).get(random.nextInt(staying.size()));
          must = 1 + table.values().stream().filter(it -> it.now().contains(gone)).count();
          staying.remove(gone);
        }
        assertThat(settle(table, staying, random)).isLessThanOrEqualTo((int) must * 3 / 2);
        var loads = loads(table, staying);
        assertThat(loads.getLast() - loads.getFirst()).as(loads.toString()).isLessThanOrEqualTo(1);
        assertThat(table.values()).allMatch(homes -> staying.containsAll(homes.now()));
      }
    }
  }

  @Test
  void replicaTextRoundTrips() {
    var homes = Homes.of(3, List.of(node(1), node(2))).movingTo(List.of(node(1), node(4)));
    assertThat(homes.text()).isEqualTo("4 n1,n2 n1,n4");
    assertThat(Homes.parse(homes.text())).isEqualTo(homes);
    assertThat(Homes.parse(homes.moved().text()).now()).containsExactly(node(1), node(4));
  }
}
