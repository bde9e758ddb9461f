package dev.troupe.checkers.linear;

import dev.troupe.checkers.history.Call;
import java.util.List;
import java.util.Optional;

/**
 * The sequential specification of an object, against which linearizability is defined (Herlihy and
 * Wing, 1990, §2.3).
 *
 * <p>Models are stateless, so one instance can check any number of histories.
 *
 * @param <S> the object's state; immutable, with {@code equals} and {@code hashCode}
 */
public interface Model<S> {

  /** Returns the name in kebab case, as used on the command line. */
  String name();

  /** Returns the state before the first call. */
  S initial();

  /** Returns the state before the first call, for a model whose states contain numbered values. */
  default S initial(Numbering values) {
    return initial();
  }

  /**
   * Translates a call into an action. Only the response of a successful call is read; a call of
   * unknown outcome becomes an action that accepts any response.
   *
   * @param call a call that did not fail, with the key already removed from its values
   * @param values assigns numbers to this history's JSON values
   * @return empty if the call neither changes nor reveals anything, such as a read of unknown
   *     outcome
   * @throws dev.troupe.checkers.history.HistoryException if the model does not support the function
   *     or the value; the message names the operation and what is supported
   */
  Optional<Action<S>> read(Call call, Numbering values);

  /** Returns a short, readable description of a state. */
  String show(S state, Numbering values);

  /**
   * Returns the independent objects that a call accesses, for histories in which one call can
   * access several. Calls that are not linked by any object are checked separately, because
   * linearizability is local (Herlihy and Wing, §3.1).
   */
  default List<String> touches(Call call) {
    return List.of();
  }
}
