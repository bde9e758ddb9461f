package dev.troupe.core.runner;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StepBacklogTest {
  private static final List<Backlog> FIVE_SECONDS = List.of(new Backlog(10, 4, ofSeconds(2)));

  @Test
  void itemThatHasSpentItsTimeInAQueueIsLate() {
    assertThat(Backlog.makeLate(FIVE_SECONDS, ZERO, ofSeconds(10), ZERO)).isFalse();
    assertThat(Backlog.makeLate(FIVE_SECONDS, ZERO, ofSeconds(10), ofSeconds(3))).isTrue();
    assertThat(Backlog.makeLate(FIVE_SECONDS, ZERO, ofSeconds(10), ofMillis(9_500))).isTrue();
  }

  @Test
  void backlogIsNotTheCauseIfTheCallsAloneTakeTooLong() {
    assertThat(Backlog.makeLate(FIVE_SECONDS, ZERO, ofSeconds(2), ZERO)).isFalse();
  }
}
