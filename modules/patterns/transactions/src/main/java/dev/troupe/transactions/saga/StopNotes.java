package dev.troupe.transactions.saga;

import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * The notes that mark a parked saga as stopped: an operator is repairing it, so only a command with
 * its id resumes it. A stored format, which version 0.5 takes for any other note.
 */
@API(status = API.Status.INTERNAL)
public final class StopNotes {
  private static final Pattern MARK =
      Pattern.compile("stopped by |'[^']*' was settled as (un)?done by ");

  /** Begins the note of a step whose retry was refused after an unknown outcome. */
  static final String IN_DOUBT = "an attempt had an unknown outcome";

  private StopNotes() {}

  public static boolean isInDoubt(String note) {
    return note.contains(IN_DOUBT);
  }

  public static boolean isStopped(SagaStatus status, String note) {
    return status == SagaStatus.PARKED && MARK.matcher(note).lookingAt();
  }

  static boolean isStopped(Progress saga) {
    return isStopped(saga.status(), saga.note());
  }

  static String of(Intervention.Stop command, String earlier) {
    String was = earlier.isEmpty() ? "" : " (was: " + earlier + ")";
    return Saga.cut("stopped by %s: %s%s".formatted(command.by(), command.reason(), was));
  }

  static String byTroupe(String reason) {
    return Saga.cut("stopped by Troupe: " + reason);
  }

  static String of(Intervention.Settle command) {
    String outcome = command.isDone() ? "done" : "undone";
    return Saga.cut(
        "'%s' was settled as %s by %s: %s"
            .formatted(command.step().replace('\'', '"'), outcome, command.by(), command.reason()));
  }

  /** Returns a saga's next note, with the mark if the saga is stopped. */
  static String keepingMark(Progress saga, String next) {
    return isStopped(saga) && !MARK.matcher(next).lookingAt()
        ? Saga.cut("stopped by an operator; " + next)
        : next;
  }
}
