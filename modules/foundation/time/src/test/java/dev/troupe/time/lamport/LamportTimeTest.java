package dev.troupe.time.lamport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LamportTimeTest {

  @Test
  void causesAreLowerAndTimestampsAreUnique() {
    for (long seed = 0; seed < 300; seed++) {
      var random = new SplittableRandom(seed);
      var nodes =
          new LamportTime[] {LamportTime.zero("a"), LamportTime.zero("b"), LamportTime.zero("c")};
      var given = new TreeSet<LamportTime>();
      for (int step = 0; step < 200; step++) {
        int node = random.nextInt(3);
        LamportTime before = nodes[node];
        LamportTime heard = nodes[random.nextInt(3)];
        nodes[node] = random.nextBoolean() ? before.next() : before.next(heard);
        assertThat(nodes[node]).isGreaterThan(before);
        assertThat(before.next(heard)).isGreaterThan(heard);
        assertThat(given.add(nodes[node])).as("%s is new", nodes[node]).isTrue();
      }
    }
  }

  @Test
  void outOfRangeCounterIsRejected() {
    assertThatThrownBy(() -> new LamportTime(-1, "a")).hasMessageContaining("0 or more");
    assertThatThrownBy(() -> new LamportTime(Long.MAX_VALUE, "a").next())
        .isInstanceOf(ArithmeticException.class);
  }
}
