package dev.troupe.replication.gather;

import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Calls several parts in parallel, and returns the replies that arrive before a deadline. */
public final class Gather {

  /** The fraction of the time that is reserved for returning the result. */
  private static final double RESERVE = 0.1;

  /**
   * The result. Each part is in exactly one of the maps, which keep the original order.
   *
   * @param missing the failure or timeout of each part that has no reply
   */
  public record Gathered<P, R>(Map<P, R> answers, Map<P, Throwable> missing) {

    public boolean isWhole() {
      return missing.isEmpty();
    }
  }

  private Gather() {}

  /**
   * Calls all parts.
   *
   * @param parts the call for each
   * @return a stage that completes when all have replied, or shortly before the deadline. It never
   *     fails
   */
  public static <P, R> CompletionStage<Gathered<P, R>> all(
      ActorSystem<?> system, Deadline deadline, Map<P, Call<R>> parts) {
    Deadline own = deadline.earlier(RESERVE);
    var limiter = new TimeLimiter(system, own.left(), 0);
    var asked = new LinkedHashMap<P, CompletableFuture<R>>();
    parts.forEach((part, call) -> asked.put(part, limiter.call(own, call).toCompletableFuture()));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .handle((done, failed) -> gathered(asked));
  }

  private static <P, R> Gathered<P, R> gathered(Map<P, CompletableFuture<R>> asked) {
    var answers = new LinkedHashMap<P, R>();
    var missing = new LinkedHashMap<P, Throwable>();
    asked.forEach(
        (part, answer) -> {
          if (answer.isCompletedExceptionally()) {
            missing.put(part, Guard.cause(answer.exceptionNow()));
          } else {
            answers.put(part, answer.join());
          }
        });
    return new Gathered<>(
        Collections.unmodifiableMap(answers), Collections.unmodifiableMap(missing));
  }
}
