package dev.troupe.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VariablesTest {
  @SuppressWarnings("UnusedVariable") // That mistake is the subject.
  static String sample(String text, int number) {
    var read = text.strip();
    var unread = text.trim();
    number += 1_000;
    long dense =
        switch (number) {
          case 1 -> 0x2d;
          case 2 -> 0x2d2d;
          case 3 -> 7;
          default -> 8;
        };
    int sparse =
        switch (number) {
          case 0x2d -> 0x2d;
          case 1_000_000 -> 0x2d2d;
          default -> new int[2][3].length;
        };
    var readAsLongForm = text.intern();
    var unreadAsLongForm = text.repeat(2);
    return dense + sparse + read + readAsLongForm;
  }

  /** 0x2d is also the instruction that would read the variable. */
  @Test
  void operandsAreNotTakenForReads() {
    var file =
        new StageScanner(getClass()).file("dev/troupe/core/runner/VariablesTest").orElseThrow();

    assertThat(file.invocationsIn(it -> it.name().equals("sample")))
        .filteredOn(ClassFile.Invocation::storesUnread)
        .map(it -> it.method().name())
        .containsExactly("trim", "repeat");
  }
}
