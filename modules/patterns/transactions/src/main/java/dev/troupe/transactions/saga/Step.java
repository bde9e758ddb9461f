package dev.troupe.transactions.saga;

import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.text.Texts;
import java.time.Duration;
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
@SuppressWarnings("deprecation") // Record patterns depend on the components of Action.
public record Step(
    String name, String participant, Action action, Optional<Action> undo, boolean leavesNothing) {

  /**
   * A request to a participant.
   *
   * @param what the participant's name for the action
   * @param request a pure function that builds the request's data. If it throws or returns null,
   *     the action counts as refused
   * @param retry read it through {@link #policy} and {@link #timeout}
   */
  public record Action(String what, Function<Known, Facts> request, Retry retry) {
    /**
     * @throws IllegalArgumentException if {@code what} contains an unpaired surrogate
     */
    public Action {
      Texts.whole("the name of an action", what);
      Objects.requireNonNull(retry, "retry is null: pass a RetryPolicy and a timeout");
    }

    /** Takes the policy and the timeout as {@link Step#retried(RetryPolicy, Duration)} does. */
    public Action(
        String what, Function<Known, Facts> request, RetryPolicy policy, Duration timeout) {
      this(
          what,
          request,
          new Retry(
              timeout,
              policy.maxAttempts(),
              policy.initialDelay(),
              policy.multiplier(),
              policy.maxDelay()));
    }

    /** Returns the retry policy. */
    public RetryPolicy policy() {
      return retry.policy();
    }

    /** Returns the timeout of one attempt. */
    public Duration timeout() {
      return retry.timeout();
    }

    Action withRequest(Function<Known, Facts> other) {
      return new Action(what, other, retry);
    }

    boolean hasDefaultRetry() {
      return retry == DEFAULT_RETRY;
    }
  }

  /** Recognized by its identity, since an action cannot have a further component. */
  private static final Retry DEFAULT_RETRY =
      new Action("default", Known::data, RetryPolicy.DEFAULT, Duration.ofSeconds(2)).retry();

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

  /**
   * Creates a step with {@link RetryPolicy#DEFAULT} and no compensation. A request to a participant
   * is resent after 2 s, and a call of a service has {@code troupe.saga.call-timeout}.
   */
  public static Step of(
      String name, String participant, String what, Function<Known, Facts> request) {
    var action = new Action(what, request, DEFAULT_RETRY);
    return new Step(name, participant, action, Optional.empty(), false);
  }

  /** Creates a step that is named after its action and sends the saga's data. */
  @API(status = API.Status.STABLE)
  public static Step of(String participant, String action) {
    return of(action, participant, action, Known::data);
  }

  /** Returns this step with a compensation that sends the saga's data. */
  @API(status = API.Status.STABLE)
  public Step undoneBy(String compensation) {
    return undoneBy(compensation, Known::data);
  }

  /**
   * Returns this step with another retry policy for its action.
   *
   * @param policy its jitter is replaced by 0.5. {@link Integer#MAX_VALUE} attempts are allowed
   *     only before the pivot of a saga with a deadline
   * @param timeout of one attempt. A later reply still counts
   */
  public Step retried(RetryPolicy policy, Duration timeout) {
    var other = new Action(action.what(), action.request(), policy, timeout);
    return new Step(name, participant, other, undo, leavesNothing);
  }

  /**
   * @deprecated use {@link #retried(RetryPolicy, Duration)}
   */
  @Deprecated
  public Step retried(Retry retry) {
    return retried(retry.policy(), retry.timeout());
  }

  /** Returns this step with a compensation that has its own retry policy and timeout. */
  public Step undoneBy(
      String what, Function<Known, Facts> request, RetryPolicy policy, Duration timeout) {
    var other = new Action(what, request, policy, timeout);
    return new Step(name, participant, action, Optional.of(other), leavesNothing);
  }

  /**
   * @deprecated use {@link #undoneBy(String, Function, RetryPolicy, Duration)}
   */
  @Deprecated
  public Step undoneBy(String what, Function<Known, Facts> request, Retry retry) {
    return undoneBy(what, request, retry.policy(), retry.timeout());
  }

  /**
   * Returns this step with a compensation. That of a service inherits the step's retry policy and
   * timeout; any other has the defaults.
   */
  public Step undoneBy(String what, Function<Known, Facts> request) {
    var other = new Action(what, request, DEFAULT_RETRY);
    return new Step(name, participant, action, Optional.of(other), leavesNothing);
  }

  /** Returns the compensation, with the action's policy and timeout unless it has its own. */
  Action inheritingCompensation() {
    Action own = undo.orElseThrow();
    if (!own.hasDefaultRetry() || action.hasDefaultRetry()) {
      return own;
    }
    RetryPolicy policy = action.policy();
    // A compensation has no deadline. A limit that ends a step is no reason to leave it unreversed.
    if (policy.maxAttempts() == Retry.UNTIL_DEADLINE || hasReversal()) {
      policy = policy.withMaxAttempts(RetryPolicy.DEFAULT.maxAttempts());
    }
    return new Action(own.what(), own.request(), policy, action.timeout());
  }

  /** Returns whether its compensation may run only after a known success. */
  boolean hasReversal() {
    return undo.filter(it -> it.request() instanceof LocalStep.Call call && call.isReversal())
        .isPresent();
  }

  boolean waits() {
    return action.request() instanceof LocalStep.Wait;
  }

  /** Returns who performs the compensation. That of a wait is a function. */
  String compensator() {
    return waits() ? LocalStep.CALLS : participant;
  }

  /** Returns this step, declared to need no compensation. */
  public Step leavingNothing() {
    return new Step(name, participant, action, undo, true);
  }
}
