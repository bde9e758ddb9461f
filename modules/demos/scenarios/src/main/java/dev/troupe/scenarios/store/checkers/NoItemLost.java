package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that at the end some node has each acknowledged item in its cart.
 *
 * <p>Unknown if none was added, or a cart was not read afterwards.
 */
public final class NoItemLost extends NamedChecker {
  public NoItemLost() {
    super("no-item-lost");
  }

  @Override
  public CheckResult check(History history) {
    var store = StoreHistory.of(history);
    List<String> evidence = new ArrayList<>();
    Sketch sketch = new Sketch();
    int added = 0;
    int unseen = 0;
    for (Written write : store.acknowledged()) {
      if (write.item().isEmpty()) {
        continue;
      }
      added++;
      var looks =
          store.looksAt(write.key()).stream()
              .filter(look -> write.call().endedBefore(look.call()))
              .toList();
      if (looks.isEmpty()) {
        unseen++;
      } else if (looks.stream().noneMatch(look -> look.items().contains(write.item()))) {
        if (evidence.isEmpty()) {
          sketch.context(write.call()).culprit(looks.getFirst().call());
        }
        evidence.add(
            "%s, added to %s by operation %d, is missing at the end"
                .formatted(write.item(), write.key(), write.call().endIndex()));
      }
    }
    if (!evidence.isEmpty()) {
      return broken("%d of %d items were lost".formatted(evidence.size(), added), evidence, sketch);
    }
    return added == 0 || unseen > 0
        ? unknown(
            "%d items were added; %d of them were not read at the end".formatted(added, unseen))
        : holds("%d items added, all present".formatted(added));
  }
}
