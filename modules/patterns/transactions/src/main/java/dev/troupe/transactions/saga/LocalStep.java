package dev.troupe.transactions.saga;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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

  /** The prefix of the name of a step that waits for a signal. */
  String SIGNAL = "signal:";

  /** The prefix of the name of a condition, before that of the step that it guards. */
  String CONDITION = "if:";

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
   * @param isCondition whether the next step is skipped if this one returns {@link #SKIPPED}
   */
  record Call(Code code, boolean isCondition, OptionalInt concurrency) implements LocalStep {}

  /**
   * Ends with a signal, or when its time has passed.
   *
   * @param isRequired whether the step is refused in the second case
   */
  record Wait(Duration time, boolean isRequired) implements LocalStep {}

  /** Returns the name of a step as an operator sees it. */
  static String label(String step) {
    if (step.startsWith(CONDITION)) {
      return "condition for " + label(step.substring(CONDITION.length()));
    } else if (step.startsWith(SIGNAL)) {
      return step.substring(SIGNAL.length()) + " signal";
    }
    return step.equals(RESULT) ? "result" : step;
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
