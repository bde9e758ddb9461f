package dev.troupe.scenarios.sagas.checkers.views;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.time.Duration;

/**
 * Checks that a view that has responded stays available, during a rebuild and soon after a crash.
 */
public final class ViewKeepsAnswering extends NamedChecker {
  private final Duration limit;

  /**
   * @param limit the longest allowed time without a response while clients are reading
   */
  public ViewKeepsAnswering(Duration limit) {

    this.limit = limit;
  }

  @Override
  public CheckResult check(History history) {
    long answered = -1;
    long longest = 0;
    int checked = 0;
    for (Call read : history.calls("report")) {
      long ended = read.completion().orElse(read.invocation()).timeNanos();
      if (answered >= 0) {
        checked++;
        longest = Math.max(longest, ended - answered);
        if (ended - answered > limit.toNanos()) {
          String story =
              "no answer for %d ms, %d are allowed"
                  .formatted((ended - answered) / 1_000_000, limit.toMillis());
          return broken(story, new Sketch().culprit(read));
        }
      }
      if (Values.ok(read)) {
        answered = Math.max(answered, ended);
      }
    }
    return answered < 0
        ? unknown("the view has never answered")
        : findings()
            .skip(history.calls("report").size() - checked - 1L, "reads before the first answer")
            .elseHolds(checked, "never longer than %d ms without an answer", longest / 1_000_000);
  }
}
