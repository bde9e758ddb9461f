package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Checks that every reply has a later timestamp than its request. Unknown without replies. */
public final class AnswersAfterQuestions extends NamedChecker {
  public AnswersAfterQuestions() {
    super("answers-after-questions");
  }

  @Override
  public CheckResult check(History history) {
    var questions = new TreeMap<String, Call>();
    for (Call said : history.calls("said")) {
      if (TimestampHistory.of(said).text("part").equals("question")) {
        questions.put(TimestampHistory.of(said).text("about"), said);
      }
    }
    List<String> evidence = new ArrayList<>();
    var sketch = new Sketch();
    int answered = 0;
    for (Call said : history.calls("said")) {
      Fields answer = TimestampHistory.of(said);
      Call question = questions.get(answer.text("about"));
      if (answer.text("part").equals("question") || question == null) {
        continue;
      }
      answered++;
      if (answer.number("date") <= TimestampHistory.of(question).number("date")) {
        if (evidence.isEmpty()) {
          sketch.context(question).culprit(said);
        }
        evidence.add(
            "the reply to %s is not timestamped after the request".formatted(answer.text("about")));
      }
    }
    if (!evidence.isEmpty()) {
      return broken(
          "%d of %d replies are not timestamped after their request"
              .formatted(evidence.size(), answered),
          evidence,
          sketch);
    }
    return answered == 0
        ? unknown("no replies were recorded")
        : holds("%d replies, each timestamped after its request".formatted(answered));
  }
}
