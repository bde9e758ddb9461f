package dev.troupe.scenarios.election.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Checks that no customer gets a second letter. Unknown if no letter was sent. */
public final class EachMailedOnce extends NamedChecker {
  public EachMailedOnce() {
    super("each-mailed-once");
  }

  @Override
  public CheckResult check(History history) {
    var first = new TreeMap<Long, Call>();
    List<String> evidence = new ArrayList<>();
    Sketch sketch = new Sketch();
    for (Call mailed : history.calls("mailed")) {
      long customer = fields(mailed).number("customer");
      Call before = first.putIfAbsent(customer, mailed);
      if (before != null) {
        if (evidence.isEmpty()) {
          sketch.context(before).culprit(mailed);
        }
        evidence.add(
            "customer %d was mailed by %s, and again by %s"
                .formatted(customer, fields(before).text("node"), fields(mailed).text("node")));
      }
    }
    if (!evidence.isEmpty()) {
      return broken(
          "%d duplicate letters to %d customers".formatted(evidence.size(), first.size()),
          evidence,
          sketch);
    }
    return first.isEmpty()
        ? unknown("no letters were sent")
        : holds("%d customers, one letter each".formatted(first.size()));
  }

  private static Fields fields(Call call) {
    return new Fields(call.invocation().index(), call.argument(), "mails");
  }
}
