package dev.troupe.scenarios.coordination.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that once a leader has acted, no earlier leader acts again unless it is re-elected.
 * Actions with different {@code of} fields are checked separately. Unknown if no leader acted.
 */
public final class OneLeaderAtATime extends NamedChecker {
  /** One term of leadership: its subject, its node and its start. */
  private record Tenure(String of, String node, long since) {
    static Tenure of(Call signed) {
      Fields about = Fields.argument(signed);
      return new Tenure(
          signed.argument().path("of").asText(), about.text("node"), about.number("since"));
    }
  }

  @Override
  public CheckResult check(History history) {
    List<Call> signed = new ArrayList<>(history.calls("signed"));
    signed.sort(Comparator.comparingLong(call -> Fields.argument(call).number("at")));
    Map<Tenure, Call> last = new LinkedHashMap<>();
    Map<String, Call> newest = new LinkedHashMap<>();
    for (Call call : signed) {
      Tenure tenure = Tenure.of(call);
      Call before = newest.put(tenure.of(), call);
      if (last.containsKey(tenure) && !Tenure.of(before).equals(tenure)) {
        String story =
            "%s%s acted as leader, then %s, and then %s again without an election"
                .formatted(
                    tenure.of().isEmpty() ? "" : "of %s ".formatted(tenure.of()),
                    tenure.node(),
                    Tenure.of(before).node(),
                    tenure.node());
        return broken(story, new Sketch().context(last.get(tenure), before).culprit(call));
      }
      last.put(tenure, call);
    }
    return signed.isEmpty()
        ? unknown("no leader acted")
        : holds(signed.size(), "%d leaders, without overlap", last.size());
  }
}
