package dev.troupe.transactions.outbox;

import dev.troupe.transactions.outbox.Backlog.Item;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the parallel sends, so that failing messages cannot take the permits of the others.
 * Retries get only a share of the permits. A <em>straggler</em> is a send that many later ones have
 * overtaken. That shows that the receiver is not overloaded, so it no longer holds a permit.
 */
final class InFlight {

  private final OutboxSettings settings;

  /** The sends that hold a permit, oldest first. */
  private final List<Item> permits = new ArrayList<>();

  private final Set<Item> stragglers = new LinkedHashSet<>();

  InFlight(OutboxSettings settings) {
    this.settings = settings;
  }

  /** Takes the next item to send from the backlog, if there is a permit for it. */
  Optional<Item> next(Backlog backlog) {
    int max = settings.maxInFlight() * settings.workers();
    if (permits.size() >= max) {
      return Optional.empty();
    }
    var next =
        retry(backlog, max / 4)
            .or(backlog::nextFirstAttempt)
            .or(() -> retry(backlog, Math.ceilDiv(max, 2)));
    next.ifPresent(
        item -> {
          item.overtaken = 0;
          permits.add(item);
        });
    return next;
  }

  private Optional<Item> retry(Backlog backlog, int share) {
    return backlog.hasRetries() && permits.stream().filter(it -> it.hasFailed).count() < share
        ? Optional.of(backlog.nextRetry())
        : Optional.empty();
  }

  void completed(Item item, boolean isAcknowledged) {
    if (isAcknowledged && settings.maxStragglers() > 0) {
      permits
          .subList(0, Math.max(0, permits.indexOf(item)))
          .forEach(earlier -> earlier.overtaken++);
    }
    permits.remove(item);
    stragglers.remove(item);
    while (!permits.isEmpty()
        && permits.getFirst().overtaken >= 2 * settings.maxInFlight() * settings.workers()
        && stragglers.size() < settings.maxStragglers()) {
      stragglers.add(permits.removeFirst());
    }
  }

  int size() {
    return permits.size() + stragglers.size();
  }
}
