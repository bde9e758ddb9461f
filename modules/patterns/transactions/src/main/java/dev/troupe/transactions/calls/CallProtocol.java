package dev.troupe.transactions.calls;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.Call;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.Facts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of a {@link CallTracker}. */
final class CallProtocol {
  /** The tracker's name, by which those of other nodes find it. */
  static final String ACTOR = "troupe-step-calls";

  /** With a result of 4 kB for each key, the reply still fits into a remote message. */
  static final int MAX_KEYS = 32;

  sealed interface Message {}

  /**
   * @param isResent whether another node may have the call
   * @param call makes the call on this node
   */
  record Start(
      RequestKey request,
      String step,
      boolean isResent,
      Supplier<Call<CallOutcome>> call,
      Consumer<Facts> onSuccessAfterAbandonment,
      Consumer<CallOutcome> listener)
      implements Message {}

  record Withdraw(RequestKey request) implements Message {}

  /** Also sent to the tracker from which the outcome was adopted. */
  record Discard(RequestKey request) implements Message, Wire {}

  /** Starts no more calls, and completes the future when the outcomes of all are stored. */
  record Drain(CompletableFuture<Done> drained) implements Message {}

  record Reported(RequestKey request, Call<CallOutcome> call, CallOutcome outcome)
      implements Message {}

  record SucceededAfterAbandonment(Start start, CallOutcome outcome) implements Message {}

  /** Asks another node which of these requests it has called. */
  record Query(List<Wanted> requests, ActorRef<QueryReply> replyTo) implements Message, Wire {}

  /** A request also counts as open while another of its step is, which it must not overtake. */
  record Wanted(RequestKey request, String step) {}

  record QueryReply(ActorRef<Message> tracker, boolean draining, List<Found> calls)
      implements Wire {}

  record Found(RequestKey request, CallOutcome outcome) {}

  /** The replies of all trackers that have replied in time. */
  record Queried(List<RequestKey> requests, List<QueryReply> replies) implements Message {}

  record Tick() implements Message {}

  private CallProtocol() {}
}
