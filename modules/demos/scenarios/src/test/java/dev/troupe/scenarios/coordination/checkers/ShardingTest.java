package dev.troupe.scenarios.coordination.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Lines;
import dev.troupe.checkers.Verdict;
import org.junit.jupiter.api.Test;

/** The checkers for counters that move between nodes. */
class ShardingTest {

  private final Lines lines = new Lines();

  private void counted(String counter, long asked, long answered, long count) {
    lines.call(
        0,
        "counted",
        "{'at':%d,'node':'n1','of':'%s','took':%d,'count':%d}"
            .formatted(answered, counter, answered - asked, count));
  }

  private void signed(String counter, long at, String node, long since) {
    lines.call(
        0,
        "signed",
        "{'at':%d,'node':'%s','of':'%s','since':%d}".formatted(at, node, counter, since));
  }

  private Verdict verdict(Checker checker) {
    return checker.check(lines.history()).verdict();
  }

  @Test
  void concurrentIncrementsMayCompleteInAnyOrder() {
    counted("a", 0, 90, 2);
    counted("a", 10, 80, 1);
    assertThat(verdict(new CountsRise())).isEqualTo(Verdict.UNKNOWN);
    counted("b", 100, 110, 1); // another counter
    counted("a", 100, 110, 5); // some were not answered
    assertThat(verdict(new CountsRise())).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void lostIncrementIsDetected() {
    counted("a", 0, 10, 7);
    counted("a", 20, 30, 7);
    assertThat(verdict(new CountsRise())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void countersAreCheckedSeparately() {
    signed("a", 1, "n1", 1);
    signed("b", 2, "n2", 1);
    signed("a", 3, "n1", 1);
    signed("a", 4, "n2", 2);
    assertThat(verdict(new OneLeaderAtATime())).isEqualTo(Verdict.HOLDS);
    signed("a", 5, "n1", 1);
    assertThat(verdict(new OneLeaderAtATime())).isEqualTo(Verdict.BROKEN);
  }
}
