package dev.troupe.transactions.saga;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * A step that needs no participant, in the place of the function that builds a request. Its
 * progress is stored in the same events as that of any step.
 */
@API(status = API.Status.INTERNAL)
public sealed interface LocalStep extends Function<Known, Facts> {

  /** The participant of a {@link Call}, which runs on every node that has the definition. */
  String CALLS = "troupe-function";

  /** The participant in the stored request of a {@link Wait}, which is never sent. */
  String WAITS = "troupe-timer";

  /** The entry of {@link Facts} that holds a value of the application. */
  String JSON = "json";

  /** The entry of a saga's facts that has the trace context of its start. */
  String TRACE = "trace";

  /** The prefix of the name of a step that waits for a signal. */
  String SIGNAL = "signal:";

  /** The prefix of the name of a condition, before that of the step that it guards. */
  String CONDITION = "if:";

  /** The prefix of the name of a step that computes how long the next one waits. */
  String TIME = "time:";

  /** The prefix of the name of a step that lists the {@link Elements} for the next one. */
  String EACH = "each:";

  /**
   * The prefix of the name of a step that ends one of the {@link Rounds}, before its first step.
   */
  String REPEAT = "repeat:";

  /** The name of the step whose result is that of the saga. */
  String RESULT = "result:";

  /** The result of a condition that does not hold, and of the step that it guards. */
  Facts SKIPPED = Facts.of("skipped", "true");

  /** The application's function, with its conversions. */
  interface Code {
    CompletionStage<CallOutcome> call(ActorSystem<?> system, StepCalls.Invocation invocation)
        throws Exception;
  }

  /**
   * @param isCondition whether the next step is skipped if this one has the result {@link #SKIPPED}
   * @param result the class of the application's result, or {@code Void}
   * @param isReversal whether this is a compensation that may run only after a known success
   */
  record Call(
      Code code, boolean isCondition, OptionalInt concurrency, Class<?> result, boolean isReversal)
      implements LocalStep {

    public Call(Code code, boolean isCondition, OptionalInt concurrency, Class<?> result) {
      this(code, isCondition, concurrency, result, false);
    }

    public Call asReversal() {
      return new Call(code, isCondition, concurrency, result, true);
    }
  }

  /**
   * Ends with a signal, or when its time has passed.
   *
   * @param time empty if the previous step computes it
   * @param isRequired whether the step is refused in the second case
   * @param result the class of the signal's value, or {@code Void}
   * @param mayDropSignal whether a signal that the saga does not use needs no dead letter
   */
  record Wait(Optional<Duration> time, boolean isRequired, Class<?> result, boolean mayDropSignal)
      implements LocalStep {

    public Wait(Optional<Duration> time, boolean isRequired, Class<?> result) {
      this(time, isRequired, result, false);
    }

    /** Returns the result of a step that computes the time of the next. */
    public static Facts lasting(Duration time) {
      return Facts.of("for", time.toString());
    }

    public static Facts until(Instant end) {
      return Facts.of("until", end.toString());
    }

    /** Returns the end of a wait that begins now. A time that has passed ends it at once. */
    Instant end(Instant now, Supplier<Facts> computed) {
      Duration left = time.orElseGet(() -> timeIn(computed.get(), now));
      return left.isNegative() ? now : now.plus(Timers.bounded(left));
    }

    /** Returns empty if the computed time is a duration. */
    static Optional<Instant> instantIn(Facts computed) {
      return computed.find("until").map(Instant::parse);
    }

    private static Duration timeIn(Facts computed, Instant now) {
      return instantIn(computed)
          .map(end -> Duration.between(now, end))
          .orElseGet(() -> Duration.parse(computed.text("for")));
    }
  }

  Class<?> result();

  /** Returns the name of a step as an operator sees it. */
  static String label(String step) {
    if (step.startsWith(CONDITION)) {
      return "condition for " + label(step.substring(CONDITION.length()));
    } else if (step.startsWith(TIME)) {
      return "time for " + label(step.substring(TIME.length()));
    } else if (step.startsWith(EACH)) {
      return "elements for " + step.substring(EACH.length());
    } else if (step.startsWith(REPEAT)) {
      return "repeat from " + label(step.replaceFirst("^repeat:(if:|time:|each:)?", ""));
    } else if (step.startsWith("next:" + SIGNAL)) {
      return label(step.substring("next:".length())) + " for the next round";
    } else if (step.startsWith(SIGNAL)) {
      // In a later round, the name of a condition or a time ends with the round's number.
      return step.substring(SIGNAL.length()).replaceFirst("(#\\d+)?$", " signal$1");
    }
    return step.equals(RESULT) ? "result" : step;
  }

  /** Returns whether the flow has added this step itself, with that prefix. */
  static boolean is(String prefix, Step step) {
    return step.name().startsWith(prefix)
        && step.action().request() instanceof Call it
        && it.isCondition();
  }

  /** Returns whether its sagas replace steps as they run, which version 0.4 cannot replay. */
  static boolean changesSteps(SagaDefinition definition) {
    return definition.stages().stream()
        .flatMap(it -> it.steps().stream())
        .anyMatch(it -> is(EACH, it) || is(REPEAT, it));
  }

  static boolean isLocal(String participant) {
    return participant.equals(CALLS) || participant.equals(WAITS);
  }

  /** The input is not stored with the request, because the saga has it and it cannot change. */
  @Override
  default Facts apply(Known known) {
    return Facts.NONE;
  }
}
