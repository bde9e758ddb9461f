package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.replicatedlog.GroupErrors;
import dev.troupe.consensus.state.Outcome.NotDone;
import dev.troupe.consensus.state.Outcome.Unknown;
import dev.troupe.core.Bytes;
import dev.troupe.core.admission.RoundTrip;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/** A request of a {@link StateClient} that has no outcome yet. */
final class Pending {

  private static final String NOT_SENT =
      "the change timed out behind earlier ones, because the group is overloaded or has no leader";

  private final Host<?> host;
  final StateClient.Call<?> call;
  final Bytes bytes;

  /** The deadline, on the monotonic clock. */
  final long until;

  /** The session in which a change was sent; 0 until it is sent. */
  long session;

  /** When a change entered the window, on the monotonic clock. */
  long admittedAt;

  /** See {@link StateClient.Overtaking}. */
  boolean overtakes;

  boolean wasSubmitted;
  boolean wasBatched;
  boolean wasDeferred;

  final BooleanSupplier isWithdrawn;

  /** Whether the latest attempt went straight to this node's member. */
  boolean skippedForwarder;

  /** Whether an earlier attempt may have been applied. */
  boolean mayBeApplied;

  /** Whether a waiting query was last sent to another node. */
  boolean isRemote;

  /** The actor that got the latest attempt of a waiting query; otherwise null. */
  ActorRef<StateKeeper.Message> waiter;

  String lastFailure = "no leader of the group has answered";

  Pending(Host<?> host, StateClient.Call<?> call, Bytes bytes, BooleanSupplier isWithdrawn) {
    this.host = host;
    this.call = call;
    this.bytes = bytes;
    this.isWithdrawn = isWithdrawn;
    this.until = host.node().monotonic().nanos() + call.timeout().toNanos();
  }

  /** Returns the nanoseconds until the deadline. */
  long left() {
    return until - host.node().monotonic().nanos();
  }

  /** A deposed leader that lacks a feature level rejects what its successor may have applied. */
  boolean isInDoubt() {
    return mayBeApplied
        && call.ask() instanceof Ask.Change<?> change
        && change.requiredFeatureLevel() > FeatureLevel.INITIAL;
  }

  /** Whether another attempt could outlast the deadline, which would leave the outcome unknown. */
  boolean isLastTry() {
    return left() < host.settings().waiting().patience().toNanos();
  }

  /**
   * Whether to send a change that has waited. With too little time left, its outcome would be
   * unknown. A renewal or a release is useful even then.
   */
  boolean isWorthSending(RoundTrip roundTrip) {
    long left = left();
    long margin = Math.min(call.timeout().toNanos() / 4, 2 * roundTrip.nanos());
    return !isWithdrawn.getAsBoolean()
        && (left > margin || left > 0 && queueClass() != QueueClass.ORDINARY);
  }

  QueueClass queueClass() {
    return ((Ask.Change<?>) call.ask()).queueClass();
  }

  boolean isBatch() {
    return call.ask() instanceof Batch.Changes;
  }

  static Outcome<Object> outcomeOf(StateForm<?> form, Bytes result) {
    Object reply = form.message(result.array());
    return reply instanceof Ask.Refusal(var why)
        ? new Outcome.Refused<>(why)
        : new Outcome.Answered<>(reply);
  }

  /** Times out a change that no attempt has applied. */
  void finishUnsent() {
    finish(new NotDone<>(wasDeferred ? lastFailure : NOT_SENT));
  }

  /** Measures the request, and replies. If the group has no quorum, the reason names the voters. */
  void finish(Outcome<?> outcome) {
    if (isBatch()) { // Its changes are measured instead.
      call.complete(outcome);
      return;
    }
    double took = (call.timeout().toNanos() - left()) / 1e9;
    String name = host.group().name();
    String type = call.ask().getClass().getSimpleName();
    String end = outcome.getClass().getSimpleName();
    host.node()
        .trace()
        .measure("group-request", "group", name, "request", type, "outcome", end, "seconds", took);
    var errors = GroupErrors.get(host.context().getSystem());
    call.complete(
        switch (outcome) {
          case NotDone<?>(String reason) -> new NotDone<>(errors.explain(name, reason));
          case Unknown<?>(String reason) -> new Unknown<>(errors.explain(name, reason));
          default -> outcome;
        });
  }
}
