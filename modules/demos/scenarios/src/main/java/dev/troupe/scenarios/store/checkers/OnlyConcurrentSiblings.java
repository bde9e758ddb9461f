package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Checks that no response has a value twice, or together with one that replaced it.
 *
 * <p>Unknown if nothing was read.
 */
public final class OnlyConcurrentSiblings extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    var findings = findings();
    int beside = 0;
    for (ReadResult read : store.reads()) {
      beside += read.values().size() > 1 ? 1 : 0;
      for (String wrong : wrong(store.key(read.key()), read)) {
        findings.add("%s: %s", read, wrong).culprit(read.call());
      }
    }
    return findings
        .ifBroken("%d siblings are duplicates or were overwritten", findings.count())
        .unknownIf(store.reads().isEmpty(), "nothing to check: nothing was read")
        .elseHolds(
            store.reads().stream().filter(it -> !it.values().isEmpty()).count(),
            "%d reads, %d of them with siblings, all concurrent",
            store.reads().size(),
            beside);
  }

  private static List<String> wrong(Replacements key, ReadResult read) {
    var wrong = new ArrayList<String>();
    if (new LinkedHashSet<>(read.values()).size() < read.values().size()) {
      wrong.add("has a value twice");
    }
    for (String newer : read.values()) {
      for (String older : read.values()) {
        if (key.before(newer).contains(older)) {
          wrong.add("%s is returned together with %s, which it replaced".formatted(newer, older));
        }
      }
    }
    return wrong;
  }
}
