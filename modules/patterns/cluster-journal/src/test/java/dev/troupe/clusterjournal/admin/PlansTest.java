package dev.troupe.clusterjournal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlansTest {

  private static SortedSet<String> nodes(int from, int to) {
    return new TreeSet<>(IntStream.rangeClosed(from, to).mapToObj(i -> "n" + i).toList());
  }

  private static List<SortedSet<String>> groups(int count, SortedSet<String> voters) {
    return IntStream.range(0, count)
        .<SortedSet<String>>mapToObj(i -> new TreeSet<>(voters))
        .toList();
  }

  private static long load(List<SortedSet<String>> groups, String node) {
    return groups.stream().filter(it -> it.contains(node)).count();
  }

  @Test
  void everySequenceOfResizingsIsBalancedAndARepeatedOneMovesNothing() {
    var random = new SplittableRandom(1);
    for (int count : List.of(1, 2, 4, 16)) {
      var groups = groups(count, nodes(1, 1));
      for (int i = 0; i < 100; i++) {
        int first = random.nextInt(1, 4);
        var nodes = nodes(first, random.nextInt(first, 10));
        int factor = random.nextInt(1, nodes.size() + 1);
        Plans.spread(groups, nodes, factor);
        assertThat(groups).allMatch(it -> it.size() == factor && nodes.containsAll(it));
        var loads = nodes.stream().mapToLong(node -> load(groups, node)).summaryStatistics();
        assertThat(loads.getMax() - loads.getMin()).isLessThanOrEqualTo(1);

        String before = groups.toString();
        Plans.spread(groups, nodes, factor);
        assertThat(groups).hasToString(before);
      }
    }
  }

  @Test
  void growingFromThreeNodesToFiveMovesOnlyTheNewNodesShare() {
    var groups = groups(4, nodes(1, 3));
    Plans.spread(groups, nodes(1, 5), 3);
    assertThat(load(groups, "n4") + load(groups, "n5")).isEqualTo(4);
  }
}
