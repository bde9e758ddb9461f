package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.TreeMap;

/**
 * Checks that every reply has a later timestamp than its request. Unknown without replies.
 *
 * <p>Skips requests that a clock jump has put more than {@code max-offset} ahead of their receiver,
 * which must not adopt such timestamps.
 */
public final class AnswersAfterQuestions extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var questions = new TreeMap<String, Call>();
    for (Call said : history.calls("said")) {
      if (Fields.argument(said).text("part").equals("question")) {
        questions.put(Fields.argument(said).text("about"), said);
      }
    }
    var clocks = WallClocks.of(history);
    var findings = findings();
    int answered = 0;
    for (Call said : history.calls("said")) {
      Fields answer = Fields.argument(said);
      Call question = questions.get(answer.text("about"));
      if (answer.text("part").equals("question")) {
        continue;
      }
      if (question == null) {
        findings.skip(1, "replies whose request was not recorded");
        continue;
      }
      long lead = clocks.highestUntil(Fields.argument(question)) - clocks.at(answer);
      if (lead > 1000 * answer.number("max-offset-ms")) {
        findings.skip(1, "requests from a clock that was more than max-offset ahead");
        continue;
      }
      answered++;
      if (answer.number("date") <= Fields.argument(question).number("date")) {
        findings
            .add("the reply to %s is not timestamped after the request", answer.text("about"))
            .context(question)
            .culprit(said);
      }
    }
    return findings
        .ifBroken(
            "%d of %d replies are not timestamped after their request", findings.count(), answered)
        .elseHolds(answered, "%d replies, each timestamped after its request", answered);
  }
}
