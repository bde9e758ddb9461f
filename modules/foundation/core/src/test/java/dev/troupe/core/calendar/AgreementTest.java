package dev.troupe.core.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.calendar.Agreement.Reading;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AgreementTest {

  private static final long RIGHT = 1_800_000_000_000L;
  private static final long WRONG = RIGHT + 86_400_000;
  private static final long MINUTE = 60_000;
  private static final Agreement AGREED = new Agreement(RIGHT, true, Optional.empty());

  private static List<Reading> clocks(long... walls) {
    return LongStream.of(walls).mapToObj(it -> new Reading(it, Optional.empty())).toList();
  }

  private static Agreement afterMinutes(
      int minutes, long own, List<Reading> others, boolean single) {
    Agreement agreement = AGREED;
    for (int round = 0; round <= minutes; round++) {
      agreement = agreement.after(own, others, single, round * MINUTE);
    }
    return agreement;
  }

  @Test
  void oneWrongClockOfThreeChangesNothing() {
    assertThat(afterMinutes(60, WRONG, clocks(RIGHT, RIGHT), false)).isEqualTo(AGREED);
    assertThat(afterMinutes(60, RIGHT, clocks(WRONG, RIGHT), false)).isEqualTo(AGREED);
  }

  @Test
  void wrongClockChangesNothingWhileOthersAreUnreachable() {
    assertThat(afterMinutes(60, WRONG, clocks(RIGHT), false)).isEqualTo(AGREED);
    assertThat(afterMinutes(60, WRONG, clocks(), false)).isEqualTo(AGREED);
  }

  @Test
  void jumpOfMostClocksIsFollowedOnceItHasLasted() {
    assertThat(afterMinutes(0, RIGHT, clocks(WRONG, WRONG), false).origin()).isEqualTo(RIGHT);
    assertThat(afterMinutes(1, RIGHT, clocks(WRONG, WRONG), false).origin()).isEqualTo(WRONG);
    assertThat(afterMinutes(9, WRONG, clocks(), true).origin()).isEqualTo(RIGHT);
    assertThat(afterMinutes(10, WRONG, clocks(), true).origin()).isEqualTo(WRONG);
  }

  @Test
  void nodeThatStartsWithAWrongClockNeedsAMajorityOrAnAgreedCalendar() {
    var starting = new Agreement(WRONG, false, Optional.empty());
    var running = List.of(new Reading(RIGHT, Optional.of(RIGHT)));

    assertThat(starting.after(WRONG, clocks(), false, 0).isAgreed()).isFalse();
    assertThat(starting.after(WRONG, clocks(RIGHT), false, 0).isAgreed()).isFalse();
    assertThat(starting.after(WRONG, clocks(RIGHT, RIGHT), false, 0)).isEqualTo(AGREED);
    assertThat(starting.after(WRONG, running, false, 0)).isEqualTo(AGREED);
  }
}
