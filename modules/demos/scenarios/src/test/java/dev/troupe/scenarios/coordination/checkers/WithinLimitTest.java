package dev.troupe.scenarios.coordination.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Lines;
import dev.troupe.checkers.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WithinLimitTest {

  @ParameterizedTest
  @CsvSource({"0, UNKNOWN", "1, UNKNOWN", "2, HOLDS", "12, HOLDS", "13, BROKEN"})
  void burstIsCheckedAgainstALimitOfTwoPerSecond(int permits, Verdict expected) {
    var lines = new Lines();
    for (int i = 0; i < permits; i++) {
      lines.call(1, "permit", "{'per_second':2}");
    }
    CheckResult result = new WithinTheLimit().check(lines.history());
    assertThat(result.verdict()).as(result.detail()).isEqualTo(expected);
  }
}
