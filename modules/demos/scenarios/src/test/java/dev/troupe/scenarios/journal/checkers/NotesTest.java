package dev.troupe.scenarios.journal.checkers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.checkers.Checker;
import dev.troupe.checkers.Lines;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.HistoryException;
import org.junit.jupiter.api.Test;

/** Each law is kept by a good history, broken by a bad one, and silent where little was seen. */
class NotesTest {

  private final Lines lines = new Lines();

  private void noted(long to) {
    lines.call(0, "noted", "{'node':'n1','to':%d}".formatted(to));
  }

  private void looked(String notes) {
    lines.call(0, "looked", "{'node':'n1','notes':'%s'}".formatted(notes));
  }

  private void viewed(String notes) {
    lines.call(0, "viewed", "{'node':'n1','notes':'%s'}".formatted(notes));
  }

  private void recovered(String book, String notes, long replayed) {
    lines.call(
        0,
        "recovered",
        "{'node':'n1','book':'%s','notes':'%s','replayed':%d}".formatted(book, notes, replayed));
  }

  private Verdict verdict(Checker checker) {
    return checker.check(lines.history()).verdict();
  }

  @Test
  void acknowledgedNotesSurviveARestart() {
    var law = new NothingNotedIsLost();
    recovered("notes", "", 0);
    noted(10);
    looked("1-10");
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    noted(20);
    recovered("view", "", 0); // another book
    recovered("notes", "1-30", 30); // ten were in flight
    noted(40);
    looked("1-40");
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void lostNoteIsDetected() {
    noted(20);
    recovered("notes", "1-10", 10);
    assertThat(verdict(new NothingNotedIsLost())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void noteThatIsThereTwiceIsDetected() {
    noted(20);
    looked("1-20 11-20");
    assertThat(verdict(new NothingNotedIsLost())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void inventedNoteIsDetected() {
    noted(20);
    looked("1-40");
    assertThat(verdict(new NothingNotedIsLost())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void partialBatchIsDetected() {
    noted(20);
    recovered("notes", "1-25", 25);
    assertThat(verdict(new NothingNotedIsLost())).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void viewHasEachNoteOnceAndInOrder() {
    var law = new ViewMissesNothing();
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    viewed("1-100");
    viewed("1-200");
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
    viewed("1-200 241-340");
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void replayMustStayShortForALongHistory() {
    var law = new StartsStayShort();
    recovered("notes", "1-49", 49);
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    recovered("notes", "1-500", 50);
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
    recovered("notes", "1-510", 51);
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
  }

  private void at(int second, String what) {
    lines.call(0, what, "{'node':'n1','at':%d000000,'to':10,'notes':''}".formatted(second));
  }

  private void disk(int second, boolean full) {
    lines.call(
        0,
        "disk",
        "{'node':'n1','at':%d000000,'full':'%s'}".formatted(second, full ? "true" : "false"));
  }

  /** Full from 10 to 20; the node looks, ends and notes at these seconds. */
  private Verdict fullDisk(int looked, int exited, int noted) {
    disk(10, true);
    at(looked, "looked");
    at(exited, "node-exited");
    disk(20, false);
    at(noted, "noted");
    return verdict(new FullDiskOnlyRefuses());
  }

  @Test
  void fullDiskServesReadsAndAcceptsWritesOnceFreed() {
    disk(1, false); // it was slow before
    at(9, "noted");
    assertThat(verdict(new FullDiskOnlyRefuses())).isEqualTo(Verdict.UNKNOWN);
    assertThat(fullDisk(17, 24, 23)).isEqualTo(Verdict.HOLDS);
  }

  @Test
  void exitOnAFullDiskIsDetected() {
    assertThat(fullDisk(17, 11, 23)).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void silenceOnAFullDiskIsDetected() {
    assertThat(fullDisk(16, 24, 23)).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void missingWritesAfterAFullDiskAreDetected() {
    assertThat(fullDisk(17, 24, 24)).isEqualTo(Verdict.BROKEN);
  }

  @Test
  void anotherFormatIsReported() {
    noted(10);
    looked("all");
    assertThatThrownBy(() -> verdict(new NothingNotedIsLost()))
        .isInstanceOf(HistoryException.class)
        .hasMessageContaining("operation 2")
        .hasMessageContaining("all");
  }

  private void told(String pages, long at) {
    lines.call(0, "told", "{'node':'n2','of':'n1','pages':'%s','at':%d}".formatted(pages, at));
  }

  @Test
  void everyNoteMustBeDeliveredInTime() {
    var law = new EveryNoteIsTold();
    lines.call(0, "noted", "{'node':'n1','to':20,'at':1000000}");
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    told("1-1", 9_000_000);
    assertThat(verdict(law)).isEqualTo(Verdict.UNKNOWN);
    lines.call(0, "noted", "{'node':'n1','to':30,'at':12000000}");
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
    told("1-2", 12_100_000);
    assertThat(verdict(law)).isEqualTo(Verdict.HOLDS);
    told("1-2 4-4", 12_200_000);
    assertThat(verdict(law)).isEqualTo(Verdict.BROKEN);
  }
}
