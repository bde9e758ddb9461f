package dev.troupe.transactions.outbox;

import dev.troupe.core.runner.CallLimit;
import dev.troupe.transactions.outbox.Backlog.Item;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Chooses what to send next. Retries get only a share of the permits, so that failing messages
 * cannot take those of the others.
 */
final class InFlight {
  private final CallLimit limit;
  private final Set<Item> items = new LinkedHashSet<>();
  private final Set<Item> retries = new LinkedHashSet<>();

  InFlight(CallLimit limit) {
    this.limit = limit;
  }

  /** Takes the next item to send from the backlog. */
  Optional<Item> next(Backlog backlog, boolean isProbe, long now) {
    if (limit.maxStragglers() > 0) {
      retries.removeIf(it -> it.isBusyFor(limit.stragglerAfter(), now));
    }
    return retry(backlog, isProbe ? 0 : limit.permits() / 4)
        .or(() -> backlog.nextFirstAttempt(isProbe))
        .or(() -> retry(backlog, Math.ceilDiv(limit.permits(), 2)));
  }

  private Optional<Item> retry(Backlog backlog, int share) {
    return backlog.hasRetries() && retries.size() < share
        ? Optional.of(backlog.nextRetry())
        : Optional.empty();
  }

  void started(Item item, long now) {
    item.busySince = OptionalLong.of(now);
    items.add(item);
    if (item.hasFailed) {
      retries.add(item);
    }
  }

  void completed(Item item) {
    item.busySince = OptionalLong.empty();
    items.remove(item);
    retries.remove(item);
  }

  int size() {
    return items.size();
  }
}
