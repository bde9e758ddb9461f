package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that at the end each replica has every acknowledged write, and no value that such a write
 * replaced.
 *
 * <p>Unknown if nothing was acknowledged, or a node did not respond.
 */
public final class NobodyIsStale extends NamedChecker {
  public NobodyIsStale() {
    super("nobody-is-stale");
  }

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    List<String> evidence = new ArrayList<>();
    Sketch sketch = new Sketch();
    for (ReadResult look : store.looks()) {
      for (Written write : store.key(look.key()).acknowledged()) {
        if (write.call().endedBefore(look.call())) {
          stale(store.key(look.key()), look, write)
              .ifPresent(
                  reason -> {
                    if (evidence.isEmpty()) {
                      sketch.context(write.call()).culprit(look.call());
                    }
                    evidence.add("%s: %s".formatted(look, reason));
                  });
        }
      }
    }
    if (!evidence.isEmpty()) {
      return broken(
          "%d times a replica was stale at the end".formatted(evidence.size()), evidence, sketch);
    }
    if (store.acknowledged().isEmpty()
        || store.looks().isEmpty()
        || !store.unanswered().isEmpty()) {
      return unknown(
          "%d writes were acknowledged; %d final reads got a response and %d did not"
              .formatted(
                  store.acknowledged().size(), store.looks().size(), store.unanswered().size()));
    }
    return holds(
        "%d final reads, each with all acknowledged writes".formatted(store.looks().size()));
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
