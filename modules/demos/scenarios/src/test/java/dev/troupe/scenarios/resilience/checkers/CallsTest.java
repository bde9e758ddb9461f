package dev.troupe.scenarios.resilience.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Lines;
import dev.troupe.checkers.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each check on both sides of its limit, and where it has nothing to say. */
class CallsTest {

  private static final int EACH = 10_000; // microseconds from one call to the next
  private static final int TIMEOUT = 1_000_000;

  private final Lines lines = new Lines();

  /** A call that was begun then; the history has it only when it has ended. */
  private void called(long begun, boolean alone, boolean ok) {
    long took = ok ? 1000 : TIMEOUT;
    lines.call(
        0,
        "called",
        "{'node':'n1','at':%d,'took':%d,'alone':%d,'ok':%d}"
            .formatted(begun + took, took, alone ? 1 : 0, ok ? 1 : 0));
  }

  private void did(String what, String node, int times) {
    for (int i = 0; i < times; i++) {
      lines.call(0, what, "{'node':'%s','at':%d}".formatted(node, i * EACH));
    }
  }

  /** Records a number of calls, which fail from the given index on. */
  private void calls(int from, int to, boolean alone, int failing) {
    for (int i = from; i < to; i++) {
      called((long) i * EACH, alone, i % 100 < 100 - failing);
    }
  }

  private Verdict verdict(Checker checker) {
    return checker.check(lines.history()).verdict();
  }

  @Test
  void nineOfTenIndependentCallsMustSucceed() {
    assertThat(verdict(Served.others())).isEqualTo(Verdict.UNKNOWN);
    calls(0, 1000, false, 50); // of no account here
    calls(0, 1000, true, 10);
    assertThat(verdict(Served.others())).isEqualTo(Verdict.HOLDS);
    calls(1000, 1100, true, 11);
    assertThat(verdict(Served.others())).isEqualTo(Verdict.BROKEN);
  }

  private void threeNodes() {
    List.of("n1", "n2", "n3").forEach(node -> did("node", node, 1));
  }

  private void link(int call, String from, String to, String rule) {
    lines.call(
        0,
        "fault",
        "{'what':'link','at':%d,'node':'%s','to':'%s','rule':'%s'}"
            .formatted(call * EACH, from, to, rule));
  }

  @Test
  void onlyCallsWithoutAnyReachableBackendAreSkipped() {
    threeNodes();
    link(0, "n1", "n2", "drop");
    link(0, "n3", "n1", "drop");
    calls(0, 500, false, 100);
    assertThat(verdict(Served.most())).isEqualTo(Verdict.UNKNOWN);
    link(500, "n3", "n1", "pass");
    calls(500, 600, false, 15);
    assertThat(verdict(Served.most())).isEqualTo(Verdict.HOLDS);
    calls(600, 601, false, 100);
    assertThat(verdict(Served.most())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void mostCallsAreAnswered() {
    threeNodes();
    calls(0, 1000, false, 15);
    assertThat(verdict(Served.most())).isEqualTo(Verdict.HOLDS);
    calls(1000, 1100, false, 16);
    assertThat(verdict(Served.most())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void earlierFailuresDoNotCountAtTheEnd() {
    calls(0, 500, false, 100);
    calls(500, 1000, false, 10);
    assertThat(verdict(Served.inTheEnd())).isEqualTo(Verdict.HOLDS);
  }

  /** Of the last second only the answers have come: failures take that long. */
  @Test
  void callsThatAreStillPendingAreNotIgnored() {
    for (int i = 0; i < 1000; i++) {
      boolean ok = i % 100 < 82;
      if (ok || i < 900) {
        called((long) i * EACH, false, ok);
      }
    }
    assertThat(verdict(Served.inTheEnd())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void retryLimitAllowsSixRequestsForFiveCallsButNotSeven() {
    calls(0, 100, false, 0);
    assertThat(verdict(new RetriesStayFew())).isEqualTo(Verdict.UNKNOWN);
    did("arrived", "n1", 100);
    did("arrived", "n3", 120);
    assertThat(verdict(new RetriesStayFew())).isEqualTo(Verdict.HOLDS);
    did("arrived", "n3", 1);
    assertThat(verdict(new RetriesStayFew())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void unansweredWorkIsNotGoodput() {
    assertThat(verdict(new WorkIsOfUse())).isEqualTo(Verdict.UNKNOWN);
    calls(0, 1000, false, 20);
    did("worked", "n1", 1000);
    assertThat(verdict(new WorkIsOfUse())).isEqualTo(Verdict.HOLDS);
    did("worked", "n1", 1000);
    assertThat(verdict(new WorkIsOfUse())).isEqualTo(Verdict.BROKEN);
  }
}
