package dev.troupe.scenarios.sagas;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.saga.Facts;
import dev.troupe.transactions.saga.Known;
import dev.troupe.transactions.saga.Participant;
import dev.troupe.transactions.saga.Participant.Done;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.saga.Participant.Reply;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.saga.Step;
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
   * @param steps those of the shop's saga
   */
  record Services(NodeContext node, SortedMap<String, NodeId> owners, List<Step> steps) {}

  private enum Silence {
    TOO_LONG
  }

  private final Services services;
  private final Work work;
  private final ActorRef<Ended> parent;
  private final TimerScheduler<Object> timers;
  private final List<Step> done = new ArrayList<>();
  private RequestKey asked;
  private int requests;

  static Behavior<Object> create(Services services, Work work, ActorRef<Ended> parent) {
    return Actors.withTimers(
        (context, timers) -> {
          var calls = new SequentialCalls(context, services, work, parent, timers);
          calls.next();
          return calls;
        });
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
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Reply.class, this::answered)
        .onMessageEquals(Silence.TOO_LONG, this::caught)
        .build();
  }

  private void next() {
    Step step = services.steps().get(done.size());
    asked = send(step, step.action());
    timers.startSingleTimer(Silence.TOO_LONG, step.action().timeout());
  }

  private RequestKey send(Step step, Step.Action action) {
    requests++;
    var key = new RequestKey(work.life(), work.number() * 2L * services.steps().size() + requests);
    ActorRef<Reply> self = getContext().getSelf().narrow();
    String order = work.order().toString();
    Facts facts = action.request().apply(new Known(order, work.facts(), new TreeMap<>()));
    var request = new Perform(key, order, step.name(), action.what(), facts, self);
    var peers = services.node().discovery().peers(Participant.key(step.participant()));
    peers.tell(services.owners().get(step.participant()), request);
    return key;
  }

  private Behavior<Object> answered(Reply reply) {
    if (!reply.key().equals(asked)) {
      return this;
    }
    if (!(reply instanceof Done)) {
      return caught();
    }
    done.add(services.steps().get(done.size()));
    if (done.size() < services.steps().size()) {
      next();
      return this;
    }
    return end(SagaStatus.COMPLETED);
  }

  private Behavior<Object> caught() {
    done.reversed().forEach(step -> step.undo().ifPresent(undo -> send(step, undo)));
    return end(SagaStatus.COMPENSATED);
  }

  private Behavior<Object> end(SagaStatus status) {
    parent.tell(new Ended(work.order(), status));
    return Behaviors.stopped();
  }
}
