package dev.troupe.checkers.form;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.Verdict;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Checks each object of a history separately, by the keys in its values. */
public final class EachKey {
  private EachKey() {}

  /**
   * Returns the worst verdict of all keys, with the detail of the first key that has it and the
   * evidence of all. A history without keys is checked as a whole.
   */
  public static CheckResult evaluate(History history, Function<History, CheckResult> checker) {
    Map<String, List<Call>> keys = Keys.split(history.calls());
    if (keys.isEmpty() || keys.containsKey(Keys.NONE)) {
      return checker.apply(history);
    }
    Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
    List<String> evidence = new ArrayList<>();
    CheckResult worst = null;
    for (Map.Entry<String, List<Call>> key : keys.entrySet()) {
      List<Call> calls =
          key.getValue().stream().map(call -> Keys.takenOff(key.getKey(), call)).toList();
      CheckResult result = named(key.getKey(), checker.apply(History.part(calls)));
      counts.merge(result.verdict(), 1, Integer::sum);
      evidence.addAll(result.evidence());
      if (worst == null || isWorse(result.verdict(), worst.verdict())) {
        worst = result;
      }
    }
    String detail =
        keys.size() == 1
            ? worst.detail()
            : "%s; %d of %d keys are %s"
                .formatted(
                    worst.detail(),
                    counts.get(worst.verdict()),
                    keys.size(),
                    worst.verdict() == Verdict.HOLDS ? "valid" : "so");
    return new CheckResult(worst.name(), worst.verdict(), detail, evidence, worst.counterexample());
  }

  private static boolean isWorse(Verdict one, Verdict other) {
    return one != other && (one == Verdict.BROKEN || other == Verdict.HOLDS);
  }

  private static CheckResult named(String key, CheckResult result) {
    String prefix = "key " + key + ": ";
    return new CheckResult(
        result.name(),
        result.verdict(),
        prefix + result.detail(),
        result.evidence().stream().map(prefix::concat).toList(),
        result
            .counterexample()
            .map(
                shown ->
                    new Counterexample(prefix + shown.story(), shown.steps(), shown.arrows())));
  }
}
