package dev.troupe.transactions.saga;

import dev.troupe.text.Texts;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * One action of a saga at one participant, with its compensation.
 *
 * @param name unique within the definition
 * @param participant the name under which it is announced; see {@link Participant#key}
 * @param action the request to send
 * @param undo the compensation, if there is one
 * @param leavesNothing whether the action has no effect to compensate, such as a check or a query
 */
public record Step(
    String name, String participant, Action action, Optional<Action> undo, boolean leavesNothing) {

  /**
   * A request to a participant.
   *
   * @param what the participant's name for the action
   * @param request a pure function that builds the request's data. If it throws or returns null,
   *     the action counts as refused
   */
  public record Action(String what, Function<Known, Facts> request, Retry retry) {

    /**
     * @throws IllegalArgumentException if {@code what} contains an unpaired surrogate
     */
    public Action {
      Texts.whole("the name of an action", what);
      Objects.requireNonNull(retry, "retry is null: pass Retry.USUAL");
    }
  }

  /**
   * @throws IllegalArgumentException if a name is invalid, or the step has a compensation although
   *     it leaves nothing
   */
  public Step {
    Texts.whole("the name of a step", name);
    if (name.isBlank() || action.what().isBlank()) {
      throw new IllegalArgumentException(
          "step '%s' has the action '%s': neither may be blank".formatted(name, action.what()));
    }
    if (!participant.matches("[A-Za-z0-9_-]+")) {
      throw new IllegalArgumentException(
          "step '%s' has the participant '%s': use only letters, digits, - and _"
              .formatted(name, participant));
    }
    if (undo.isPresent() && leavesNothing) {
      throw new IllegalArgumentException(
          "step '%s' is declared to need no compensation, but has the compensation '%s': remove one of the two"
              .formatted(name, undo.get().what()));
    }
  }

  /** Creates a step with the {@linkplain Retry#USUAL default retry policy} and no compensation. */
  public static Step of(
      String name, String participant, String what, Function<Known, Facts> request) {
    var action = new Action(what, request, Retry.USUAL);
    return new Step(name, participant, action, Optional.empty(), false);
  }

  /**
   * Creates a step that is named after its action and sends the saga's data. It makes 30 attempts
   * in about five minutes, which outlasts the failover of a participant.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public static Step of(String participant, String action) {
    return of(action, participant, action, Known::data)
        .retried(Retry.of(30, Retry.USUAL.timeout()));
  }

  /** Returns this step with a compensation that sends the saga's data, with 30 attempts. */
  @API(status = API.Status.EXPERIMENTAL)
  public Step undoneBy(String compensation) {
    return undoneBy(compensation, Known::data, Retry.of(30, Retry.USUAL.timeout()));
  }

  /** Returns this step with another retry policy for its action. */
  public Step retried(Retry retry) {
    var other = new Action(action.what(), action.request(), retry);
    return new Step(name, participant, other, undo, leavesNothing);
  }

  /** Returns this step with a compensation that has its own retry policy. */
  public Step undoneBy(String what, Function<Known, Facts> request, Retry retry) {
    var other = new Action(what, request, retry);
    return new Step(name, participant, action, Optional.of(other), leavesNothing);
  }

  /** Returns this step with a compensation that has the default retry policy. */
  public Step undoneBy(String what, Function<Known, Facts> request) {
    return undoneBy(what, request, Retry.USUAL);
  }

  /** Returns this step, declared to need no compensation. */
  public Step leavingNothing() {
    return new Step(name, participant, action, undo, true);
  }
}
