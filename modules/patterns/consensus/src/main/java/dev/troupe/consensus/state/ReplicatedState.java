package dev.troupe.consensus.state;

import dev.troupe.consensus.replicatedlog.FeatureLevel;
import dev.troupe.consensus.state.Ask.Awaited;
import dev.troupe.consensus.state.Ask.Change;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The state that a group replicates: an immutable value that computes its own successor. It must be
 * deterministic, so it may not use clocks, randomness or the iteration order of a hash table. To
 * reject a change, return {@link Step#refused}. An exception would stop every member.
 *
 * <p>A change whose reply exceeds {@code max-reply-bytes} or cannot be encoded is rejected by
 * discarding its {@link Step}. A state that mutates itself must therefore bound its own replies.
 *
 * @param <S> the implementing type
 */
public interface ReplicatedState<S extends ReplicatedState<S>> {

  /**
   * Applies a committed change.
   *
   * @param millis the group time in milliseconds, see {@link #pass}; 0 unless {@link #needsTime}
   */
  Step<S> apply(Change<?> change, long millis);

  /** Returns the result of a query, or empty if an {@link Awaited} query has none yet. */
  Optional<?> answer(Ask<?> question);

  /**
   * Returns the result of a waiting query after a change has touched its topic.
   *
   * @param before the state before that change
   */
  default Optional<?> answerAfter(S before, Awaited<?> question) {
    return answer(question);
  }

  /**
   * Returns the result for a query that has waited for a long time, or empty to keep it waiting.
   */
  default Optional<?> soFar(Awaited<?> question) {
    return Optional.empty();
  }

  /** Returns whether anything in the state expires. */
  default boolean needsTime() {
    return false;
  }

  /**
   * Expires what is due at this time. It is called whenever the group time advances: before a
   * change, and when {@link #nextDue} has passed. The step's reply is ignored.
   *
   * @param millis the group time in milliseconds, see {@code StateMachine.timeIs}
   */
  default Step<S> pass(long millis) {
    return Step.of(self(), null);
  }

  /** Returns the group time of the next expiry, or {@link Long#MAX_VALUE} if there is none. */
  default long nextDue() {
    return Long.MAX_VALUE;
  }

  /** Returns this state with the limits in the group's rules. */
  default S limitedBy(SortedMap<String, Long> limits) {
    return self();
  }

  /**
   * Returns this state at the group's {@link FeatureLevel}. Every member calls this at the same log
   * index, and again after it has read a snapshot, so the {@link #image} need not hold the level.
   * An empty state must start at {@link FeatureLevel#INITIAL}.
   */
  default S atFeatureLevel(int level) {
    return self();
  }

  /** Returns the limits for the rules of a new group. */
  default SortedMap<String, Long> foundingLimits() {
    return Collections.emptySortedMap();
  }

  /**
   * Returns the value that a snapshot stores. That is the state itself, unless it is mutable or
   * holds local settings.
   *
   * <p>Every snapshot is read back before the log is truncated. With Java assertions enabled, the
   * image that is read back must equal this one, if its class overrides {@code equals}.
   */
  default Object image() {
    return this;
  }

  /**
   * Returns a state with this image, and with everything else taken from this state. It must not
   * modify this state, and may be called on another thread. A member starts with the image of the
   * empty state.
   */
  @SuppressWarnings("unchecked") // by default the image is the state
  default S withImage(Object image) {
    return (S) image;
  }

  @SuppressWarnings("unchecked") // S is the implementing type
  private S self() {
    return (S) this;
  }
}
