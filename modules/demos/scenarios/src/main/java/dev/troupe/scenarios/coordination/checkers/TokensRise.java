package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;

/** Checks that each acquisition of a lock has a higher fencing token than all earlier ones. */
public final class TokensRise extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    List<Call> acquired = Values.succeeded(history, "acquire");
    int compared = 0;
    for (Call call : acquired) {
      compared += acquired.stream().anyMatch(it -> it.endedBefore(call)) ? 1 : 0;
      for (Call before : acquired) {
        if (before.endedBefore(call) && token(before) >= token(call)) {
          String story = "token %d was issued after token %d".formatted(token(call), token(before));
          return broken(story, new Sketch().context(before).culprit(call));
        }
      }
    }
    return acquired.size() < 2
        ? unknown("%d tokens were issued; the check needs 2", acquired.size())
        : holds(compared, "%d tokens, strictly increasing", acquired.size());
  }

  private static long token(Call acquire) {
    return Fields.result(acquire).number("token");
  }
}
