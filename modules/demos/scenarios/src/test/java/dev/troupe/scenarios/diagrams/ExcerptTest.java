package dev.troupe.scenarios.diagrams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.scenarios.diagrams.RunLog.Line;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExcerptTest {

  private static final List<Line> LOG =
      List.of(
          new Line(0, "start"),
          new Line(1, "put 1"),
          new Line(2, "put 12"),
          new Line(3, "crash"),
          new Line(4, "ok [12]"));

  @Test
  void drawsTheFirstOccurrenceInWhichTheValuesAgree() {
    assertThat(Excerpt.draw(List.of("put $v => A->>B: $v", "ok [$v"), LOG))
        .isEqualTo("  A->>B: 12\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start",
        "0..1500ms ok",
        "3500..9000ms ok",
        "ok unless crash",
        "0..2500ms ok [$other]"
      })
  void stepThatTheRunLacksIsNamed(String step) {
    assertThatThrownBy(() -> Excerpt.draw(List.of("put $v", step), LOG))
        .hasMessage("the run lacks the step: " + step);
  }
}
