package dev.troupe.checkers.form;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Verdict;
import org.junit.jupiter.api.Test;

class FindingsTest {

  private final Findings findings = new Findings("check");

  @Test
  void checkWithoutACaseIsUnknown() {
    assertThat(findings.skip(2, "late reads").elseHolds(0, "0 reads"))
        .isEqualTo(
            CheckResult.unknown("check", "nothing to check: 0 reads; skipped: late reads (2)"));
  }

  @Test
  void passNamesItsSkippedCases() {
    findings.skip(1, "late reads").skip(0, "early reads").skip(1, "retries").skip(2, "late reads");
    assertThat(findings.elseHolds(5, "5 reads"))
        .isEqualTo(CheckResult.holds("check", "5 reads; skipped: late reads (3), retries (1)"));
  }

  @Test
  void violationCountsEvenWithoutACase() {
    findings.add("a value was invented");
    assertThat(findings.elseHolds(0, "0 reads").verdict()).isEqualTo(Verdict.BROKEN);
  }
}
