package dev.troupe.scenarios.resilience;

import dev.troupe.core.Wire;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.node.Peers;
import dev.troupe.core.node.ProtocolKey;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.Timed;
import dev.troupe.resilience.retry.FinalFailure;
import dev.troupe.resilience.waitinglist.Reply;
import dev.troupe.resilience.waitinglist.RequestId;
import dev.troupe.resilience.waitinglist.RequestWaitingList;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * One service of a chain. It processes requests one at a time, 10 ms each, calls the next service,
 * and replies. The last service fails occasionally.
 */
final class Service extends AbstractBehavior<Service.Message> {

  static final ProtocolKey<Message> KEY = new ProtocolKey<>("service", Message.class);

  private static final Duration WORK = Duration.ofMillis(10);

  /** Real timers fire up to this much too late, so the next request starts early. */
  private static final Duration AHEAD = Duration.ofMillis(20);

  private static final double FAILS = 0.03;
  private static final int MAX_ASKED = 10_000;

  sealed interface Message {}

  /**
   * @param alone the first service can answer without the others
   */
  record Request(RequestId request, boolean alone, Deadline deadline, ActorRef<Answer> replyTo)
      implements Message, Timed, Wire {}

  /**
   * @param again whether the request may be retried
   */
  record Answer(RequestId request, boolean ok, boolean again) implements Reply, Wire {}

  private record Worked(Request request) implements Message {}

  private record Ended(Request request, boolean ok) implements Message {}

  /** An error reply. */
  private static class Failed extends RuntimeException {
    Failed() {
      super("it failed", null, false, false);
    }
  }

  private static final class FailedForGood extends Failed implements FinalFailure {}

  /** Calls one downstream service. */
  interface One {
    CompletionStage<Answer> ask(NodeId node, Deadline deadline);
  }

  /** A strategy for calling the downstream services. */
  interface Others {
    CompletionStage<?> ask(Deadline deadline, One one);
  }

  /**
   * The capacity of a service.
   *
   * @param waiting the size of the queue; further requests are rejected
   * @param inHand the number of requests in progress, including those that wait for other services
   */
  record Capacity(int waiting, int inHand) {}

  private final NodeContext node;
  private final Capacity capacity;
  private final TimerScheduler<Message> timers;
  private final Optional<Others> others;
  private final Peers<Message> services;
  private final RequestWaitingList<Answer> asked;
  private final ActorRef<Answer> answers;
  private final RandomGenerator random;
  private final Deque<Request> waiting = new ArrayDeque<>();
  private long freeAt; // when the work already started will be done
  private int inHand;

  static Behavior<Message> create(
      NodeContext node, List<NodeId> next, Others others, Capacity capacity) {
    return Actors.withTimers(
        (context, timers) -> new Service(context, timers, node, next, others, capacity));
  }

  private Service(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      NodeContext node,
      List<NodeId> next,
      Others others,
      Capacity capacity) {
    super(context);
    this.node = node;
    this.capacity = capacity;
    this.timers = timers;
    this.others = next.isEmpty() ? Optional.empty() : Optional.of(others);
    this.services = node.discovery().peers(KEY);
    this.asked = new RequestWaitingList<>("next", MAX_ASKED, context.getSystem(), node);
    this.answers = Actors.spawnWatched(context, asked.receiver(), "answers");
    this.random = node.random("service");
    node.discovery().announce(KEY, context.getSelf());
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::receive).build();
  }

  private Behavior<Message> receive(Message message) {
    if (message instanceof Request) {
      node.trace().emit("arrived");
    }
    switch (message) {
      case Request request when waiting.size() >= capacity.waiting() ->
          request.replyTo().tell(new Answer(request.request(), false, false));
      case Request request -> waiting.add(request);
      case Worked(Request request) -> ask(request);
      case Ended(Request request, boolean ok) -> {
        inHand--;
        request.replyTo().tell(new Answer(request.request(), ok, false));
      }
    }
    work();
    return this;
  }

  /** Starts the next queued requests whose replies are still useful. */
  private void work() {
    long now = node.monotonic().nanos();
    while (freeAt <= now + AHEAD.toNanos() && inHand < capacity.inHand() && !waiting.isEmpty()) {
      Request request = waiting.remove();
      if (!request.deadline().hasPassed()) {
        inHand++;
        freeAt = Math.max(now, freeAt) + WORK.toNanos();
        timers.startSingleTimer(new Worked(request), Duration.ofNanos(freeAt - now));
      }
    }
  }

  private void ask(Request request) {
    node.trace().emit("worked");
    if (others.isEmpty() || request.alone()) {
      inHand--;
      boolean ok = request.alone() || random.nextDouble() >= FAILS;
      request.replyTo().tell(new Answer(request.request(), ok, true));
      return;
    }
    getContext()
        .pipeToSelf(
            others.get().ask(request.deadline(), this::askOne),
            (answer, failure) -> new Ended(request, failure == null));
  }

  private CompletionStage<Answer> askOne(NodeId other, Deadline deadline) {
    return asked
        .ask(deadline, id -> services.tell(other, new Request(id, false, deadline, answers)))
        .thenCompose(
            answer ->
                answer.ok()
                    ? CompletableFuture.completedFuture(answer)
                    : CompletableFuture.failedFuture(
                        answer.again() ? new Failed() : new FailedForGood()));
  }
}
