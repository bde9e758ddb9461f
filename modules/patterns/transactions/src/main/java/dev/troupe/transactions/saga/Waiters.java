package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.AwaitEnd;
import dev.troupe.transactions.saga.Saga.GetReply;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** The clients that await the outcome of a saga. Not persisted: they ask again after a crash. */
final class Waiters {

  private final int maxWaiters;
  private final SequencedMap<RequestKey, Set<ActorRef<GetReply>>> clients = new LinkedHashMap<>();
  private int size;

  /**
   * @param maxWaiters the maximum number of waiters; any further one is answered at once
   */
  Waiters(int maxWaiters) {
    this.maxWaiters = maxWaiters;
  }

  /** Ignores a saga that the same batch has passivated. Its client asks again. */
  void add(SagaTable table, AwaitEnd request) {
    boolean isActive = table.find(request.id()).filter(Progress::isActive).isPresent();
    if (isActive && size >= maxWaiters && !table.setbacks().contains(request.id())) {
      // The waiters of failing sagas, most of which have timed out, must not displace the others.
      clients.keySet().stream()
          .filter(table.setbacks()::contains)
          .findFirst()
          .ifPresent(it -> notifyOf(table, it));
    }
    if (isActive && size < maxWaiters) {
      var waiters = clients.computeIfAbsent(request.id(), id -> new LinkedHashSet<>());
      size += waiters.add(request.replyTo()) ? 1 : 0; // a resent request takes no second place
    } else if (table.get(request.id()) instanceof Saga.Standing saga) {
      request.replyTo().tell(saga);
    }
  }

  void remove(RequestKey saga, ActorRef<?> client) {
    size -= clients.containsKey(saga) && clients.get(saga).remove(client) ? 1 : 0;
  }

  /** Answers the waiters of a saga that has finished or is parked. */
  void notifyOf(SagaTable table, RequestKey saga) {
    Set<ActorRef<GetReply>> waiters =
        Optional.ofNullable(clients.remove(saga)).orElseGet(LinkedHashSet::new);
    size -= waiters.size();
    waiters.forEach(client -> client.tell(table.get(saga)));
  }
}
