package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import java.util.Optional;

/**
 * Checks that at the end each replica has every acknowledged write, and no value that such a write
 * replaced.
 *
 * <p>Skips a write that a replica lacks because of a recorded {@link Restore}. The replica had
 * acknowledged it, so there is no hint, and a run usually ends before anti-entropy repairs it.
 *
 * <p>Unknown if nothing was acknowledged, or a node did not respond.
 */
public final class NobodyIsStale extends NamedChecker {

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    var restores = Restore.all(history);
    var findings = findings();
    int compared = 0;
    for (ReadResult look : store.looks()) {
      for (Written write : store.key(look.key()).acknowledged()) {
        if (write.call().endedBefore(look.call())) {
          Optional<String> staleness = stale(store.key(look.key()), look, write);
          if (staleness.isPresent() && restores.stream().anyMatch(it -> it.erased(write, look))) {
            findings.skip(1, "writes that a restored disk lacks until anti-entropy runs");
            continue;
          }
          staleness.ifPresent(
              reason ->
                  findings.add("%s: %s", look, reason).context(write.call()).culprit(look.call()));
          compared++;
        }
      }
    }
    return findings
        .ifBroken("%d times a replica was stale at the end", findings.count())
        .unknownIf(
            store.acknowledged().isEmpty()
                || store.looks().isEmpty()
                || !store.unanswered().isEmpty(),
            "%d writes were acknowledged; %d final reads got a response and %d did not",
            store.acknowledged().size(),
            store.looks().size(),
            store.unanswered().size())
        .elseHolds(
            compared, "%d final reads, each with all acknowledged writes", store.looks().size());
  }

  private static Optional<String> stale(Replacements key, ReadResult look, Written write) {
    if (!key.covers(look.values(), write.value())) {
      return Optional.of(
          "lacks %s, acknowledged by operation %d"
              .formatted(write.value(), write.call().endIndex()));
    }
    return look.values().stream()
        .filter(key.before(write.value())::contains)
        .findFirst()
        .map(
            old ->
                "still shows %s, which %s had replaced by operation %d"
                    .formatted(old, write.value(), write.call().endIndex()));
  }
}
