package dev.troupe.scenarios.sagas;

import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.orders.OrderSaga;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Reply;
import dev.troupe.transactions.saga.SagaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The naive way to process an order: <em>try</em> the calls in sequence, <em>catch</em> any
 * failure, and undo each completed step with one call.
 */
final class SequentialCalls extends AbstractBehavior<Object> {

  /** The outcome, as far as this actor knows. */
  record Ended(RequestKey order, SagaStatus status) {}

  /**
   * @param life the orchestrator's incarnation, which makes the request keys unique
   * @param number the order's number in this incarnation, from 1
   */
  record Work(RequestKey order, Facts facts, String life, long number) {}

  /**
   * How a node reaches the services.
   *
   * @param owners the owner node of each service
   * @param timeout the timeout of a call
   */
  record Services(NodeContext node, SortedMap<String, NodeId> owners, Duration timeout) {}

  private enum Silence {
    TOO_LONG
  }

  private record Call(String step, String service, String what, String undo, Facts facts) {}

  private final Services services;
  private final Work work;
  private final ActorRef<Ended> parent;
  private final TimerScheduler<Object> timers;
  private final List<Call> calls;
  private final List<Call> done = new ArrayList<>();
  private RequestKey asked;
  private int requests;

  static Behavior<Object> create(Services services, Work work, ActorRef<Ended> parent) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  var calls = new SequentialCalls(context, services, work, parent, timers);
                  calls.next();
                  return calls;
                }));
  }

  private SequentialCalls(
      ActorContext<Object> context,
      Services services,
      Work work,
      ActorRef<Ended> parent,
      TimerScheduler<Object> timers) {
    super(context);
    this.services = services;
    this.work = work;
    this.parent = parent;
    this.timers = timers;
    var known = new Known(work.order().toString(), work.facts(), new TreeMap<>());
    this.calls =
        List.of(
            new Call("reserve", "stock", "reserve", "release", OrderSaga.pieces(known)),
            new Call("charge", "payments", "charge", "refund", OrderSaga.money(known)),
            new Call("book", "shipping", "book", "cancel", OrderSaga.parcel(known)),
            new Call("ship", "shipping", "ship", "", OrderSaga.parcel(known)));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Reply.class, this::answered)
        .onMessageEquals(Silence.TOO_LONG, this::caught)
        .build();
  }

  private void next() {
    Call call = calls.get(done.size());
    asked = send(call, call.what());
    timers.startSingleTimer(Silence.TOO_LONG, services.timeout());
  }

  private RequestKey send(Call call, String what) {
    requests++;
    var key = new RequestKey(work.life(), work.number() * 2L * calls.size() + requests);
    ActorRef<Reply> self = getContext().getSelf().narrow();
    var request = new Perform(key, work.order().toString(), call.step(), what, call.facts(), self);
    var peers = services.node().discovery().peers(Participant.key(call.service()));
    peers.tell(services.owners().get(call.service()), request);
    return key;
  }

  private Behavior<Object> answered(Reply reply) {
    if (!reply.key().equals(asked)) {
      return this;
    }
    if (!(reply instanceof Done)) {
      return caught();
    }
    done.add(calls.get(done.size()));
    if (done.size() < calls.size()) {
      next();
      return this;
    }
    return end(SagaStatus.COMPLETED);
  }

  private Behavior<Object> caught() {
    for (Call call : done.reversed()) {
      if (!call.undo().isEmpty()) {
        send(call, call.undo());
      }
    }
    return end(SagaStatus.COMPENSATED);
  }

  private Behavior<Object> end(SagaStatus status) {
    parent.tell(new Ended(work.order(), status));
    return Behaviors.stopped();
  }
}
