package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that at the end some node has each acknowledged write or a write that replaced it, unless
 * it may have been deleted.
 *
 * <p>Unknown if nothing was acknowledged, or a key was not read afterwards.
 */
public final class EveryWriteSurvives extends NamedChecker {
  public EveryWriteSurvives() {
    super("every-write-survives");
  }

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    List<Written> acknowledged = store.acknowledged();
    List<String> evidence = new ArrayList<>();
    Sketch sketch = new Sketch();
    int unseen = 0;
    for (Written write : acknowledged) {
      var looks =
          store.looksAt(write.key()).stream()
              .filter(look -> write.call().endedBefore(look.call()))
              .toList();
      var key = store.key(write.key());
      if (looks.isEmpty()) {
        unseen++;
      } else if (looks.stream().noneMatch(look -> key.covers(look.values(), write.value()))) {
        if (evidence.isEmpty()) {
          sketch.context(write.call()).culprit(looks.getFirst().call());
        }
        evidence.add(
            "%s, acknowledged by operation %d, is missing at the end: %s"
                .formatted(write, write.call().endIndex(), looks.getFirst()));
      }
    }
    if (!evidence.isEmpty()) {
      return broken(
          "%d of %d acknowledged writes were lost".formatted(evidence.size(), acknowledged.size()),
          evidence,
          sketch);
    }
    if (acknowledged.isEmpty() || unseen > 0) {
      return unknown(
          "%d writes were acknowledged; %d of them were not read at the end"
              .formatted(acknowledged.size(), unseen));
    }
    return holds(
        "%d acknowledged writes, all present or overwritten".formatted(acknowledged.size()));
  }
}
