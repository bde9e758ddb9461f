package dev.troupe.core.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLogTest {

  private final List<String> lines = new ArrayList<>();
  private long now;
  private final EventLog log =
      new EventLog(() -> now, (level, event, line, failure) -> lines.add(level + " " + line));

  private void elected(String group) {
    log.write("leader-elected", new Details("generation", 3L, "group", group));
  }

  @Test
  void eventWithoutASentenceIsNotLogged() {
    log.write("pre-candidate", new Details("group", "a"));

    assertThat(lines).isEmpty();
  }

  @Test
  void noisySubjectIsLimitedWithoutSilencingOtherSubjectsOrEvents() {
    for (int i = 0; i < 1000; i++) {
      elected("a");
    }
    elected("b");
    log.write("quorum-regained", new Details("seconds", 4, "group", "a"));

    assertThat(lines)
        .hasSize(EventLog.MAX_PER_SUBJECT + 2)
        .endsWith(
            "INFO Group b: this node is the leader in term 3 (similar lines suppressed: 995)",
            "INFO Group a has a quorum again, after 4 s without a leader");
  }

  @Test
  void manySubjectsShareALimitThatEndsWithTheWindow() {
    for (int i = 0; i < 1000; i++) {
      elected("g" + i);
    }
    now += EventLog.WINDOW.toNanos() - 1;
    elected("late");
    assertThat(lines).hasSize(EventLog.MAX_PER_EVENT);

    now++;
    elected("a");
    elected("a");

    assertThat(lines)
        .endsWith(
            "INFO Group a: this node is the leader in term 3 (similar lines suppressed: 901)",
            "INFO Group a: this node is the leader in term 3");
  }

  @Test
  void usersTextCannotForgeALineOrAPlaceholder() {
    String id = "x\r\nERROR \u001b[2K\u0085\u2028\u202e{by} $1 \\";

    log.write("saga-resumed", new Details("saga", id, "by", "a".repeat(100_000)));

    assertThat(lines)
        .containsExactly(
            "INFO Saga x\\u000d\\u000aERROR \\u001b[2K\\u0085\\u2028\\u202e{by} $1 \\ was resumed by "
                + "a".repeat(299)
                + "…");
  }

  @Test
  void malformedDetailsDoNotFailTheEmitter() {
    log.write("saga-resumed", new Details("saga", null, 7, 8, "by"));

    assertThat(lines).containsExactly("INFO Saga  was resumed by ");
  }
}
