package dev.troupe.scenarios.sagas.checkers.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Lines;
import dev.troupe.checkers.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Each law is kept by a good history, broken by a bad one, and silent where little was seen. */
class ViewsTest {

  private final Lines lines = new Lines();

  private Verdict verdict(Checker checker) {
    return checker.check(lines.history()).verdict();
  }

  private void read(int payments, int charged) {
    lines.call(
        0,
        "read-payments",
        "null",
        """
        {'entries':[{'kind':'charged','order':'ada/1','at':'2026-12-24T08:00:00Z','cents':5},
                    {'kind':'charged','order':'ada/2','at':'2026-12-24T09:00:00Z','cents':7},
                    {'kind':'refunded','order':'ada/2','at':'2026-12-25T09:00:00Z','cents':7}],
         'days':[{'day':'2026-12-24','customer':'ada','payments':%d,'charged':%d,'refunds':0,'refunded':0},
                 {'day':'2026-12-25','customer':'ada','payments':0,'charged':0,'refunds':1,'refunded':7}]}"""
            .formatted(payments, charged));
  }

  @Test
  void doubleCountIsDetected() {
    var law = new ViewEqualsEvents();
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    read(2, 12);
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
    read(3, 19);
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void readThatGoesBackIsDetected() {
    var law = new ViewNeverGoesBack();
    lines.call(1, "report", "{}", "{'events':1}");
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    lines.invoke(2, "report", "{}"); // may see what was there when it asked
    lines.call(1, "report", "{}", "{'events':5}");
    lines.ok(2, "{'events':3}");
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
    lines.call(2, "report", "{}", "{'events':4}");
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void longSilenceIsDetected() {
    var law = new ViewKeepsAnswering(Duration.ofNanos(5_000)); // a line takes 1,000
    lines.invoke(1, "report", "{}").fail(1);
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    lines.call(1, "report", "{}", "{'events':1}");
    lines.invoke(1, "report", "{}").fail(1);
    lines.invoke(1, "report", "{}").fail(1);
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
    lines.invoke(1, "report", "{}").fail(1);
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
  }
}
