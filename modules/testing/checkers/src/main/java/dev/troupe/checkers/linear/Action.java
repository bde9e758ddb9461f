package dev.troupe.checkers.linear;

import java.util.List;
import java.util.Optional;

/**
 * One call as a state transition of a {@link Model}, including its response if that is known. The
 * search treats equal actions as interchangeable, so implement {@code equals} and {@code hashCode}.
 *
 * @param <S> the model's state
 */
public interface Action<S> {

  /** Returns the next state, or empty if the response is impossible in the given state. */
  Optional<S> apply(S state);

  /**
   * Returns whether the search may take this action as soon as a state allows it, without missing a
   * valid order. That is true of an action that never changes the state. It is also true of one
   * that does, such as a dequeue, if only equal actions could take its place meanwhile (the search
   * makes sure that none of those must complete earlier). If in doubt, return false: that costs
   * time but never changes the verdict.
   */
  default boolean eager() {
    return false;
  }

  /**
   * Returns whether the next state is independent of the previous one, as for a write. A call of
   * unknown outcome directly before such an action cannot matter. If in doubt, return false.
   */
  default boolean blind() {
    return false;
  }

  /**
   * Returns the {@link Numbering} values that the response reveals. Used to minimize and explain
   * counterexamples.
   */
  default List<Integer> observes() {
    return List.of();
  }

  /** Returns the {@link Numbering} values that this action adds to the object. */
  default List<Integer> brings() {
    return List.of();
  }
}
