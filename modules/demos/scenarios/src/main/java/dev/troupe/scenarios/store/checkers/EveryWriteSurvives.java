package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.List;

/**
 * Checks that at the end some node has each acknowledged write or a write that replaced it, unless
 * it may have been deleted.
 *
 * <p>Unknown if nothing was acknowledged, or a key was not read afterwards.
 */
public final class EveryWriteSurvives extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    List<Written> acknowledged = store.acknowledged();
    var findings = findings();
    int unseen = 0;
    for (Written write : acknowledged) {
      var looks = store.finalReadsAfter(write);
      var key = store.key(write.key());
      if (looks.isEmpty()) {
        unseen++;
      } else if (looks.stream().noneMatch(look -> key.covers(look.values(), write.value()))) {
        findings
            .add(
                "%s, acknowledged by operation %d, is missing at the end: %s",
                write, write.call().endIndex(), looks.getFirst())
            .context(write.call())
            .culprit(looks.getFirst().call());
      }
    }
    return findings
        .ifBroken("%d of %d acknowledged writes were lost", findings.count(), acknowledged.size())
        .unknownIf(
            acknowledged.isEmpty() || unseen > 0,
            "%d writes were acknowledged; %d of them were not read at the end",
            acknowledged.size(),
            unseen)
        .elseHolds(
            acknowledged.size(),
            "%d acknowledged writes, all present or overwritten",
            acknowledged.size());
  }
}
