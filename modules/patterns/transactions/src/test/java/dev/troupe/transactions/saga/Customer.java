package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.transactions.saga.Saga.AlreadyStarted;
import dev.troupe.transactions.saga.Saga.GetReply;
import dev.troupe.transactions.saga.Saga.NoSuchSaga;
import dev.troupe.transactions.saga.Saga.OperatorReply;
import dev.troupe.transactions.saga.Saga.Standing;
import dev.troupe.transactions.saga.Saga.StartReply;
import dev.troupe.transactions.saga.Saga.Started;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Places orders, retries unanswered starts, and polls the state of its sagas. */
public final class Customer extends AbstractBehavior<Object> {

  enum Operator {
    /** Resumes all parked sagas. */
    RESUME,
    /** Lists the first page of sagas. */
    LIST
  }

  private enum Tick {
    AGAIN
  }

  /** The customer's observations, which outlive its crashes. */
  public static final class Observations {
    /** The orders to place, and whether each was acknowledged. */
    public final Map<RequestKey, Boolean> placed = new TreeMap<>(SagaTable.BY_ID);

    public final Map<RequestKey, Standing> standings = new TreeMap<>(SagaTable.BY_ID);
    Saga.Page page;
    public boolean lost;
    public Facts data = Facts.of("item", "book");

    @Override
    public String toString() {
      return placed.keySet().stream()
          .filter(id -> !isSettled(id))
          .map(id -> id + " = " + standings.get(id))
          .toList()
          .toString();
    }

    public boolean isSettled() {
      return placed.keySet().stream().allMatch(this::isSettled);
    }

    /** Returns whether the saga has finished or is parked. */
    private boolean isSettled(RequestKey id) {
      Standing saga = standings.get(id);
      return saga != null && (saga.status().ended() || saga.status() == SagaStatus.PARKED);
    }
  }

  private final Observations observed;
  private final Peers<Saga.Command> sagas;

  private Customer(ActorContext<Object> context, NodeContext node, Observations observed) {
    super(context);
    this.observed = observed;
    this.sagas = node.discovery().peers(Saga.KEY);
  }

  public static Behavior<Object> create(NodeContext node, Observations observed) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(Tick.AGAIN, Duration.ofMillis(200));
                  return new Customer(context, node, observed);
                }));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Tick.AGAIN, this::again)
        .onMessageEquals(Operator.RESUME, this::resume)
        .onMessageEquals(Operator.LIST, this::list)
        .onMessage(Saga.Page.class, this::listed)
        .onMessage(StartReply.class, this::answered)
        .onMessage(GetReply.class, this::seen)
        .onMessage(OperatorReply.class, this::resumed)
        .build();
  }

  private Behavior<Object> again() {
    observed.placed.forEach(
        (id, acknowledged) -> {
          if (!acknowledged) {
            send(new Saga.Start(id, "order", observed.data, self()));
          } else if (!observed.isSettled(id)) {
            send(new Saga.Get(id, self()));
          }
        });
    return this;
  }

  private Behavior<Object> resume() {
    observed.standings.forEach(
        (id, standing) -> {
          if (standing.status() == SagaStatus.PARKED) {
            send(new Saga.Resume(id, "operator", self()));
          }
        });
    return this;
  }

  private Behavior<Object> list() {
    return send(new Saga.ListSagas(Optional.empty(), Optional.empty(), 5, self()));
  }

  private Behavior<Object> listed(Saga.Page page) {
    observed.page = page;
    return this;
  }

  private Behavior<Object> answered(StartReply reply) {
    if (reply instanceof Started || reply instanceof AlreadyStarted) {
      observed.placed.put(reply.id(), true);
    }
    return this;
  }

  /** The saga is running again, so its state must be polled. */
  private Behavior<Object> resumed(OperatorReply reply) {
    observed.standings.remove(reply.id());
    return this;
  }

  private Behavior<Object> seen(GetReply reply) {
    switch (reply) {
      case Standing standing -> observed.standings.put(standing.id(), standing);
      case NoSuchSaga none -> observed.lost = true;
    }
    return this;
  }

  private Behavior<Object> send(Saga.Command command) {
    sagas.tell(new NodeId("sagas"), command);
    return this;
  }

  private <M> org.apache.pekko.actor.typed.ActorRef<M> self() {
    return getContext().getSelf().narrow();
  }
}
