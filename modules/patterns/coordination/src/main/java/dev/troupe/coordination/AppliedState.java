package dev.troupe.coordination;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Passes a member's latest state to other threads, and to its {@link Preparer}. Thread-safe. */
final class AppliedState {

  /**
   * @param time the group time of the state
   * @param nanos when it was applied, on the monotonic clock
   * @param isLeader whether this member leads a group that has feature level 4
   */
  record View(CoordinationState state, long time, long nanos, boolean isLeader) {

    /** Returns the date by which the state's jobs become due, at a later monotonic time. */
    long dateAt(long now) {
      return state.jobs().date(time) + TimeUnit.NANOSECONDS.toMillis(now - nanos);
    }
  }

  private final AtomicBoolean isUnseen = new AtomicBoolean();
  private volatile View view;

  AppliedState(CoordinationState empty) {
    this.view = new View(empty, 0, 0, false);
  }

  View get() {
    return view;
  }

  /** Sets the state, and returns whether the preparer needs a message to notice it. */
  boolean set(View next) {
    view = next;
    CoordinationState state = next.state;
    boolean hasJobs =
        state.jobs().size() > 0
            || state.stored().rows().usesRows()
            || state.jobs().dueTimes().isPresent();
    return next.isLeader && hasJobs && !isUnseen.getAndSet(true);
  }

  /** Returns the state to the preparer. */
  View take() {
    isUnseen.set(false);
    return view;
  }
}
