package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.transactions.saga.Saga.AwaitEnd;
import dev.troupe.transactions.saga.Saga.GetReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/** The clients that await the outcome of a saga. Not persisted: they ask again after a crash. */
final class Waiters {

  private final int maxWaiters;
  private final TreeMap<RequestKey, List<ActorRef<GetReply>>> clients =
      new TreeMap<>(SagaTable.BY_ID);
  private int size;

  /**
   * @param maxWaiters the maximum number of waiters; any further one is answered at once
   */
  Waiters(int maxWaiters) {
    this.maxWaiters = maxWaiters;
  }

  void add(SagaTable table, AwaitEnd request) {
    boolean isActive = table.find(request.id()).filter(Waiters::isActive).isPresent();
    if (isActive && size < maxWaiters) {
      clients.computeIfAbsent(request.id(), id -> new ArrayList<>()).add(request.replyTo());
      size++;
    } else {
      request.replyTo().tell(table.get(request.id()));
    }
  }

  /** Answers the waiters of a saga that has finished or is parked. */
  void notifyOf(SagaTable table, RequestKey saga) {
    List<ActorRef<GetReply>> waiters = Optional.ofNullable(clients.remove(saga)).orElse(List.of());
    size -= waiters.size();
    waiters.forEach(client -> client.tell(table.get(saga)));
  }

  private static boolean isActive(Progress saga) {
    return !saga.status().ended() && saga.status() != SagaStatus.PARKED;
  }
}
