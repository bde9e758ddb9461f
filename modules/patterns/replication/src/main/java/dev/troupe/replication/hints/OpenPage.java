package dev.troupe.replication.hints;

import dev.troupe.replication.hints.Hints.PageSealed;
import java.time.Instant;
import java.util.List;

/** The size of a page that is not sealed yet. */
record OpenPage(int slot, int hints, long bytes, Instant newest) {
  OpenPage(int slot) {
    this(slot, 0, 0, Instant.EPOCH);
  }

  OpenPage with(List<Hint> more) {
    long added = more.stream().mapToLong(Hint::bytes).sum();
    Instant last = more.stream().map(Hint::at).reduce(newest, (a, b) -> b.isAfter(a) ? b : a);
    return new OpenPage(slot, hints + more.size(), bytes + added, last);
  }

  boolean isFull(HintsSettings settings) {
    return hints >= settings.pageHints() || bytes >= settings.pageBytes();
  }

  /** Returns whether all its hints are too old to be replayed. */
  boolean isExpired(Instant now, HintsSettings settings) {
    return hints > 0 && Hint.isExpired(newest, now, settings.window());
  }

  PageSealed sealed() {
    return new PageSealed(slot, hints, bytes, newest);
  }
}
