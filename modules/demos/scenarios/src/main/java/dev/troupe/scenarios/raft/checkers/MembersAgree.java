package dev.troupe.scenarios.raft.checkers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that all members have the same local state at the end.
 *
 * <p>Unknown if a member did not respond to the last read of a key, or there was no such read.
 */
public final class MembersAgree extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var last = new TreeMap<String, Map<String, Call>>();
    for (Call look : history.calls("look")) {
      var asked = Fields.argument(look);
      last.computeIfAbsent(asked.text("key"), any -> new TreeMap<>()).put(asked.text("node"), look);
    }
    var findings = findings();
    last.forEach((key, looks) -> compare(key, looks, findings));
    long unanswered =
        last.values().stream()
            .flatMap(looks -> looks.values().stream())
            .filter(look -> !Values.ok(look))
            .count();
    return findings
        .ifBroken("%d of %d keys differ between members in the end", findings.count(), last.size())
        .unknownIf(
            last.isEmpty() || unanswered > 0,
            "%d keys were read at the end; %d reads got no response",
            last.size(),
            unanswered)
        .elseHolds(last.size(), "%d keys are the same on all members in the end", last.size());
  }

  private static void compare(String key, Map<String, Call> looks, Findings findings) {
    List<Map.Entry<String, Call>> answered =
        looks.entrySet().stream().filter(look -> Values.ok(look.getValue())).toList();
    for (var look : answered) {
      var first = answered.getFirst();
      if (!value(look.getValue()).equals(value(first.getValue()))) {
        findings
            .add(
                "%s is %s on %s, but %s on %s",
                key,
                Values.plain(value(first.getValue())),
                first.getKey(),
                Values.plain(value(look.getValue())),
                look.getKey())
            .context(first.getValue())
            .culprit(look.getValue());
        return;
      }
    }
  }

  private static JsonNode value(Call look) {
    return look.completion().orElseThrow().value().path("value");
  }
}
