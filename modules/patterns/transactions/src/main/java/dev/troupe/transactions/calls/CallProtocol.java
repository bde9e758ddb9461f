package dev.troupe.transactions.calls;

import dev.troupe.core.Wire;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.runner.Call;
import dev.troupe.transactions.saga.CallOutcome;
import dev.troupe.transactions.saga.SagaSize;
import dev.troupe.transactions.saga.ServiceReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of a {@link CallTracker}. */
final class CallProtocol {
  /** The tracker's name, by which those of other nodes find it. */
  static final String ACTOR = "troupe-step-calls";

  static final int MAX_KEYS = 32;

  /** The results in one {@link QueryReply}, which must fit into a remote message. */
  static final int MAX_RESULT_BYTES = 200 << 10;

  sealed interface Message {}

  /**
   * @param isResent whether another node may have the call
   * @param isFirst whether nothing of this request can have run before
   * @param call makes the call on this node
   * @param store passes a success to its saga, wherever that runs, and completes when it is stored
   * @param remote present for a request from another node
   */
  record Start(
      RequestKey request,
      String step,
      boolean isResent,
      boolean isFirst,
      Supplier<Call<CallOutcome>> call,
      Function<CallOutcome, CompletionStage<Done>> store,
      Consumer<CallOutcome> listener,
      Optional<Remote> remote)
      implements Message {}

  record Remote(String service, ActorRef<ServiceReply> shard) {}

  record Withdraw(RequestKey request) implements Message {}

  record Discard(RequestKey request) implements Message {}

  /** The outcome is stored. Also sent to the tracker from which it was adopted. */
  record Stored(RequestKey request) implements Message, Wire {}

  /** {@link Start#store} has completed. */
  record SuccessStored(RequestKey request) implements Message {}

  /** Starts no more calls, and completes the future when the outcomes of all are stored. */
  record Drain(CompletableFuture<Done> drained) implements Message {}

  record Reported(RequestKey request, Call<CallOutcome> call, CallOutcome outcome)
      implements Message {}

  record SucceededAfterAbandonment(Start start, CallOutcome outcome) implements Message {}

  /** Asks another node which of these requests it has called. */
  record Query(Sender sender, List<Wanted> requests, ActorRef<QueryReply> replyTo)
      implements Message, Wire {}

  /** A request also counts as open while another of its step is, which it must not overtake. */
  record Wanted(RequestKey request, String step) {}

  /** A tracker, and the services that its node runs. */
  record Sender(ActorRef<Message> tracker, List<String> services) {
    Address address() {
      return tracker.path().address();
    }
  }

  record QueryReply(Sender sender, boolean draining, List<Found> calls, List<Earlier> successes)
      implements Wire {
    /** Reports the calls whose results do not fit as open, so that the next query asks for them. */
    QueryReply bounded() {
      var fitting = new ArrayList<Found>();
      int bytes = 0;
      for (Found it : calls) {
        bytes += SagaSize.inMessage(it.outcome().result());
        fitting.add(
            bytes <= MAX_RESULT_BYTES
                ? it
                : new Found(it.request(), CallOutcome.of(CallOutcome.Kind.OPEN, "")));
      }
      return new QueryReply(sender, draining, fitting, successes);
    }
  }

  /** A success that no shard has confirmed, of the same step as a later request. */
  record Earlier(RequestKey request, RequestKey success) {}

  record Found(RequestKey request, CallOutcome outcome) {}

  /**
   * The result of a query.
   *
   * @param silent the members that did not reply in time, and so may have any call
   */
  record Queried(List<RequestKey> requests, List<QueryReply> replies, List<Address> silent)
      implements Message {}

  record Tick() implements Message {}

  private CallProtocol() {}
}
