package dev.troupe.core.runner;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * Starts calls in order, each when the function of the previous one has returned or has used up its
 * turn. Thread-safe.
 */
final class Turns {
  private final CallEnvironment environment;
  private final Duration turn;
  private final Queue<Call<?>> waiting = new ArrayDeque<>();
  private @Nullable Call<?> current;
  private Cancellable timer = Cancellable.alreadyCancelled();

  /**
   * @param turn zero to start each call at once
   */
  Turns(CallEnvironment environment, Duration turn) {
    this.environment = environment;
    this.turn = turn;
  }

  synchronized void add(Call<?> call) {
    waiting.add(call);
  }

  /** Starts the calls whose turn it is. */
  void startNext() {
    for (Call<?> call = take(); call != null; call = take()) {
      if (!call.start()) {
        release(call);
      }
    }
  }

  /** Ends the turn of a call, if it still has it. */
  void end(Call<?> call) {
    if (release(call)) {
      startNext();
    }
  }

  private synchronized @Nullable Call<?> take() {
    Call<?> next = current == null ? waiting.poll() : null;
    if (next != null && turn.isPositive()) {
      current = next;
      timer = environment.schedule(turn, () -> end(next));
    }
    return next;
  }

  private synchronized boolean release(Call<?> call) {
    if (!call.equals(current)) {
      return false;
    }
    current = null;
    timer.cancel();
    return true;
  }
}
