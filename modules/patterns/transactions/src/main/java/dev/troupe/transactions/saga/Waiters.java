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

  private final int most;
  private final TreeMap<RequestKey, List<ActorRef<GetReply>>> clients =
      new TreeMap<>(SagaTable.BY_ID);
  private int size;

  /**
   * @param most the maximum number of waiters; any further one is answered at once
   */
  Waiters(int most) {
    this.most = most;
  }

  void add(SagaTable table, AwaitEnd question) {
    boolean goesOn = table.find(question.id()).filter(Waiters::goesOn).isPresent();
    if (goesOn && size < most) {
      clients.computeIfAbsent(question.id(), id -> new ArrayList<>()).add(question.replyTo());
      size++;
    } else {
      question.replyTo().tell(table.get(question.id()));
    }
  }

  /** Answers the waiters of a saga that has finished or is parked. */
  void tell(SagaTable table, RequestKey saga) {
    List<ActorRef<GetReply>> told = Optional.ofNullable(clients.remove(saga)).orElse(List.of());
    size -= told.size();
    told.forEach(client -> client.tell(table.get(saga)));
  }

  private static boolean goesOn(Progress saga) {
    return !saga.status().ended() && saga.status() != SagaStatus.PARKED;
  }
}
