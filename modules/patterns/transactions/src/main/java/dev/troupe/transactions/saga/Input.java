package dev.troupe.transactions.saga;

import dev.troupe.core.idempotent.RequestKey;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Everything that can happen to the sagas of a {@link SagaMachine}. */
sealed interface Input {

  // From clients and operators

  /** Starts a saga, with the version that its caller has chosen, or else with this build's. */
  record Start(Saga.Start command, Optional<Choice> choice, Consumer<Saga.StartReply> caller)
      implements Input {}

  record Intervene(Intervention command, Consumer<Intervention.Reply> caller) implements Input {}

  record Resume(Saga.Resume command, Consumer<Saga.OperatorReply> caller) implements Input {}

  record Abandon(Saga.Abandon command, Consumer<Saga.OperatorReply> caller) implements Input {}

  // From earlier actions

  /**
   * What has become of a request.
   *
   * @param confirm tells its receiver that the outcome is stored
   */
  record Outcome(RequestKey request, CallOutcome outcome, Consumer<RequestKey> confirm)
      implements Input {
    Outcome(RequestKey request, CallOutcome outcome) {
      this(request, outcome, unconfirmed -> {});
    }
  }

  record Elapsed(Timer timer) implements Input {}

  /** It is the turn of a recovered saga to continue. */
  record Recover(RequestKey saga) implements Input {}

  // From the shard. Only a drain can lead to events.

  /** The state is recovered, and requests may be sent. */
  record Open() implements Input {}

  /** The shard is about to move. It sends no more requests. */
  record Drain() implements Input {}

  /** The calendar was set forward by this much, or a test has skipped time. */
  record ClockJumped(Duration correction) implements Input {}

  /** A waiting saga has returned to the heap. */
  record Activated(RequestKey saga) implements Input {}

  /** A waiting saga leaves the heap. Its store takes over its timers. */
  record Passivated(RequestKey saga) implements Input {}
}
