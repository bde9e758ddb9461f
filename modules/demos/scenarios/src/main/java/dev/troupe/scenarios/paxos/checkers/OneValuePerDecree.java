package dev.troupe.scenarios.paxos.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Findings;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.stream.Stream;

/** Checks that all clients learn the same value for a decree, and that it was proposed. */
public final class OneValuePerDecree extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var decrees = DecreeCalls.byDecree(history);
    var findings = findings();
    long answers = 0;
    for (var decree : decrees.entrySet()) {
      var calls = decree.getValue();
      var learned =
          Stream.concat(calls.proposals().stream(), calls.asks().stream())
              .filter(call -> DecreeCalls.chosen(call).isPresent())
              .toList();
      answers += learned.size();
      evaluate(decree.getKey(), calls.proposals(), learned, findings);
    }
    return findings
        .ifBroken(
            "%d of %d decrees have conflicting or unproposed values",
            findings.count(), decrees.size())
        .unknownIf(answers == 0, "no client learned a chosen value")
        .elseHolds(answers, "%d answers on %d decrees agree", answers, decrees.size());
  }

  private static void evaluate(
      String decree, List<Call> proposals, List<Call> learned, Findings findings) {
    for (Call call : learned) {
      String first = DecreeCalls.chosen(learned.getFirst()).orElseThrow();
      String chosen = DecreeCalls.chosen(call).orElseThrow();
      if (!first.equals(chosen)) {
        findings
            .add("%s was reported as both %s and %s", decree, first, chosen)
            .context(learned.getFirst())
            .culprit(call);
        return;
      }
      if (proposals.stream().map(DecreeCalls::proposed).noneMatch(chosen::equals)) {
        findings.add("%s is %s, which was never proposed", decree, chosen).culprit(call);
        return;
      }
    }
  }
}
