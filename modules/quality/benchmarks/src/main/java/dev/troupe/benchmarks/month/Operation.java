package dev.troupe.benchmarks.month;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** What happens on a day. */
enum Operation {
  RESTART(5),
  KILL(5),
  NEW_ADDRESS(4),
  LOST_VOLUME(4),
  BACKUP(3),
  RESIZE(2),
  COMPACT(2),
  REPLACE(1),
  MORE_GROUPS(1),
  POWER_FAILURE(1),
  LOST_QUORUM(1),
  RESTORE(1);

  private final int daysPerMonth;

  Operation(int daysPerMonth) {
    this.daysPerMonth = daysPerMonth;
  }

  /** Returns one operation per day. With at least as many days as kinds, each kind occurs. */
  static List<Operation> schedule(int days, RandomGenerator random) {
    var all = new ArrayList<Operation>();
    while (all.size() < days) {
      var firsts = new ArrayList<>(List.of(values()));
      var repeats = new ArrayList<Operation>();
      firsts.forEach(it -> repeats.addAll(Collections.nCopies(it.daysPerMonth - 1, it)));
      for (List<Operation> part : List.of(firsts, repeats)) {
        Collections.shuffle(part, random);
        all.addAll(part);
      }
    }
    var chosen = new ArrayList<>(all.subList(0, days));
    Collections.shuffle(chosen, random);
    return chosen;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
