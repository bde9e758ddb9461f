package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;

/**
 * Checks that at the end some node has each acknowledged item in its cart.
 *
 * <p>Unknown if none was added, or a cart was not read afterwards.
 */
public final class NoItemLost extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    var findings = findings();
    int added = 0;
    int unseen = 0;
    for (Written write : store.acknowledged()) {
      if (write.item().isEmpty()) {
        continue;
      }
      added++;
      var looks = store.finalReadsAfter(write);
      if (looks.isEmpty()) {
        unseen++;
      } else if (looks.stream().noneMatch(look -> look.items().contains(write.item()))) {
        findings
            .add(
                "%s, added to %s by operation %d, is missing at the end",
                write.item(), write.key(), write.call().endIndex())
            .context(write.call())
            .culprit(looks.getFirst().call());
      }
    }
    return findings
        .ifBroken("%d of %d items were lost", findings.count(), added)
        .unknownIf(
            added == 0 || unseen > 0,
            "%d items were added; %d of them were not read at the end",
            added,
            unseen)
        .elseHolds(added, "%d items added, all present", added);
  }
}
