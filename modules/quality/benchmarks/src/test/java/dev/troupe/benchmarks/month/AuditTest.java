package dev.troupe.benchmarks.month;

import static java.time.Instant.ofEpochSecond;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuditTest {

  private final Audit audit = new Audit();

  /** 0 and 1 are acknowledged at seconds 1 and 2, and the outcome of 2 is unknown. */
  @BeforeEach
  void write() {
    audit.acknowledged(audit.next(), 1, ofEpochSecond(1));
    audit.acknowledged(audit.next(), 2, ofEpochSecond(2));
    audit.next();
  }

  private List<String> check(int second, Long... numbers) {
    return audit.check(List.of(numbers), ofEpochSecond(second), ofEpochSecond(second));
  }

  @Test
  void unknownWriteMayBeMissingUntilItHasBeenRead() {
    assertThat(check(3, 0L, 1L)).isEmpty();
    assertThat(check(4, 0L, 1L, 2L)).isEmpty();
    assertThat(check(5, 0L, 1L)).containsExactly("2 at position 3 is lost");
  }

  @Test
  void acknowledgedWriteMayBeMissingOnlyFromAnEarlierRead() {
    assertThat(check(2, 0L)).isEmpty();
    assertThat(check(3, 0L)).containsExactly("1 at position 2 is lost");
  }

  @Test
  void positionThatIsAcknowledgedTwiceIsAViolation() {
    audit.acknowledged(2, 2, ofEpochSecond(3));
    assertThat(check(4, 0L, 1L)).containsExactly("position 2 had 1, and now has 2");
  }

  @Test
  void duplicateAndForeignNumbersAreViolations() {
    assertThat(check(3, 0L, 1L, 1L, 3L)).hasSize(2).allMatch(it -> it.contains("is a duplicate"));
  }

  @Test
  void restoreMayLoseOnlyWhatWasAcknowledgedSinceItsBackupBegan() {
    audit.allowLossSince(ofEpochSecond(2));
    audit.acknowledged(2, 3, ofEpochSecond(3));
    assertThat(check(4, 0L)).isEmpty();
    audit.acknowledged(audit.next(), 2, ofEpochSecond(5));
    assertThat(check(6)).containsExactly("0 at position 1 is lost", "3 at position 2 is lost");
  }
}
