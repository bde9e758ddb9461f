package dev.troupe.scenarios.paxos.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that all clients learn the same value for a decree, and that it was proposed. */
public final class OneValuePerDecree extends NamedChecker {
  public OneValuePerDecree() {
    super("one-value-per-decree");
  }

  @Override
  public CheckResult check(History history) {
    var decrees = DecreeCalls.byDecree(history);
    List<String> evidence = new ArrayList<>();
    Sketch sketch = new Sketch();
    decrees.forEach((decree, told) -> evaluate(decree, told, evidence, sketch));
    if (!evidence.isEmpty()) {
      return broken(
          "%d of %d decrees have conflicting or unproposed values"
              .formatted(evidence.size(), decrees.size()),
          evidence,
          sketch);
    }
    long answers =
        decrees.values().stream().flatMap(OneValuePerDecree::calls).filter(this::told).count();
    return answers == 0
        ? unknown("no client learned a chosen value")
        : holds("%d answers on %d decrees agree".formatted(answers, decrees.size()));
  }

  private boolean told(Call call) {
    return DecreeCalls.chosen(call).isPresent();
  }

  private static Stream<Call> calls(DecreeCalls told) {
    return Stream.concat(told.proposals().stream(), told.asks().stream());
  }

  private static void evaluate(
      String decree, DecreeCalls told, List<String> evidence, Sketch sketch) {
    Optional<Call> first = Optional.empty();
    for (Call call : calls(told).toList()) {
      Optional<String> chosen = DecreeCalls.chosen(call);
      if (chosen.isEmpty()) {
        continue;
      }
      String problem = problem(decree, told, first, chosen.get());
      if (!problem.isEmpty()) {
        if (evidence.isEmpty()) {
          first.ifPresent(sketch::context);
          sketch.culprit(call);
        }
        evidence.add(problem);
        return;
      }
      first = first.or(() -> Optional.of(call));
    }
  }

  private static String problem(
      String decree, DecreeCalls told, Optional<Call> first, String chosen) {
    Optional<String> before = first.flatMap(DecreeCalls::chosen);
    if (before.isPresent() && !before.get().equals(chosen)) {
      return "%s was reported as both %s and %s".formatted(decree, before.get(), chosen);
    }
    boolean proposed =
        told.proposals().stream().anyMatch(call -> DecreeCalls.proposed(call).equals(chosen));
    return proposed ? "" : "%s is %s, which was never proposed".formatted(decree, chosen);
  }
}
