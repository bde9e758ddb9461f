package dev.troupe.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.node.NodeId;
import dev.troupe.replication.partition.KeyRanges.Range;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyRangesTest {

  private static final List<NodeId> HERE = List.of(new NodeId("n1"));
  private static final List<NodeId> THERE = List.of(new NodeId("n2"));

  private final KeyRanges ranges = new KeyRanges(HERE);

  private void ask(int times, String... keys) {
    for (int i = 0; i < times; i++) {
      for (String key : keys) {
        ranges.asked(key);
      }
    }
  }

  @Test
  void hotRangeIsSplitAtTheMedian() {
    ask(10, "a", "b", "c", "d");
    assertThat(ranges.split(100)).as("it is not hot").isEmpty();
    ask(30, "a", "b", "c", "d");
    assertThat(ranges.split(100)).containsExactly("c");
    ranges.move("c", THERE);
    assertThat(ranges.all())
        .containsExactly(
            new Range("", Optional.of("c"), HERE), new Range("c", Optional.empty(), THERE));
    assertThat(ranges.of("bzz").homes()).isEqualTo(HERE);
    assertThat(ranges.of("c").homes()).isEqualTo(THERE);
  }

  @Test
  void singleHotKeyGetsItsOwnRange() {
    ask(1, "a");
    ask(99, "m");
    ask(1, "z");
    assertThat(ranges.split(50)).containsExactly("m");
    ask(99, "m");
    assertThat(ranges.split(50)).isEmpty();
    ask(49, "m");
    ask(49, "n");
    assertThat(ranges.split(50)).containsExactly("n");
  }

  /** A range query must reach every range that has one of its keys. */
  @Test
  void rangeQueryCoversAllOverlappingRanges() {
    var random = new Random(3);
    for (int round = 0; round < 200; round++) {
      String key = Integer.toString(random.nextInt(1000), 36);
      ask(3, key, key + "x");
      ranges.split(random.nextInt(10));
      String from = Integer.toString(random.nextInt(1000), 36);
      String to = Integer.toString(random.nextInt(1000), 36);
      var asked = new TreeSet<String>();
      ranges.between(from, to).forEach(range -> asked.add(range.from()));
      for (int i = 0; i < 1000; i++) {
        String any = Integer.toString(i, 36);
        if (any.compareTo(from) >= 0 && any.compareTo(to) < 0) {
          assertThat(asked).contains(ranges.of(any).from());
        }
      }
    }
    assertThat(ranges.all().size()).isGreaterThan(10);
    assertThat(ranges.between("b", "a")).isEmpty();
  }
}
