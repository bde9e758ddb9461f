package dev.troupe.scenarios.journal.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks that a node with a full disk keeps running and serves reads, and accepts writes again
 * within three seconds of space being freed. Unknown unless a disk became full and was freed.
 */
public final class FullDiskOnlyRefuses extends NamedChecker {
  private static final long SOON = Duration.ofSeconds(3).toNanos() / 1000;

  @Override
  public CheckResult check(History history) {
    long times = 0;
    Optional<Call> full = Optional.empty();
    for (Call disk : history.calls("disk")) {
      if (new NotesReport(disk).text("full").equals("true")) {
        full = Optional.of(disk);
      } else if (full.isPresent()) {
        var violation = violation(history, full.get(), disk);
        if (violation.isPresent()) {
          return broken(violation.get(), new Sketch().context(full.get()).culprit(disk));
        }
        full = Optional.empty();
        times++;
      }
    }
    return times == 0
        ? unknown("no disk became full and was freed again")
        : holds(times, "a disk was full %d times, and its node kept running", times);
  }

  private static Optional<String> violation(History history, Call full, Call freed) {
    String node = new NotesReport(full).node();
    long from = new NotesReport(full).at();
    long to = new NotesReport(freed).at();
    if (between(history, "node-exited", node, from, to + SOON)) {
      return Optional.of(node + " exited because its disk was full");
    }
    if (!between(history, "looked", node, Math.max(from, to - SOON), to)) {
      return Optional.of(node + " served no reads while its disk was full");
    }
    return between(history, "noted", node, to, to + SOON)
        ? Optional.empty()
        : Optional.of(node + " persisted nothing after its disk was freed");
  }

  private static boolean between(
      History history, String function, String node, long from, long to) {
    Predicate<NotesReport> fits =
        told -> told.node().equals(node) && told.at() >= from && told.at() <= to;
    return history.calls(function).stream().map(NotesReport::new).anyMatch(fits);
  }
}
