package dev.troupe.consensus.state;

import dev.troupe.core.Bytes;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/** A request of a {@link StateClient} that has no outcome yet. */
final class Pending {

  final StateClient.Call<?> call;
  final Bytes bytes;

  /** The deadline, on the monotonic clock. */
  final long until;

  /** The session in which a change was sent; 0 until it is sent. */
  long session;

  boolean wasSubmitted;

  BooleanSupplier isWithdrawn = () -> false;

  /** Whether the latest attempt went straight to this node's member. */
  boolean skippedForwarder;

  /** Whether an earlier attempt may have been applied. */
  boolean mayBeApplied;

  /** Whether a waiting query was last sent to another node. */
  boolean isRemote;

  /** The actor that got the latest attempt of a waiting query; otherwise null. */
  ActorRef<StateKeeper.Message> waiter;

  String lastFailure = "no leader of the group has answered";

  Pending(StateClient.Call<?> call, Bytes bytes, long now) {
    this.call = call;
    this.bytes = bytes;
    this.until = now + call.timeout().toNanos();
  }
}
