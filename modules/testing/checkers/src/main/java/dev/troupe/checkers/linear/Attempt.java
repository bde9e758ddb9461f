package dev.troupe.checkers.linear;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.Operation;

/**
 * A call that must, or may, be linearized.
 *
 * @param call without its key
 * @param kind the number of its action in {@link Transitions}; equal actions have equal numbers
 * @param invoked the index of its invocation
 * @param ended the index before which it took effect; {@link #NEVER} if its outcome is unknown, so
 *     that it may take effect at any later time, or not at all
 */
record Attempt(KeyedCall call, int kind, int invoked, int ended) {
  static final int NEVER = Integer.MAX_VALUE;

  static Attempt of(KeyedCall call, int kind) {
    Call bare = call.bare();
    int ended = bare.outcome() == Operation.Type.OK ? Math.toIntExact(bare.endIndex()) : NEVER;
    return new Attempt(call, kind, Math.toIntExact(bare.invocation().index()), ended);
  }

  /** Returns whether the call definitely took effect. */
  boolean known() {
    return ended != NEVER;
  }
}
