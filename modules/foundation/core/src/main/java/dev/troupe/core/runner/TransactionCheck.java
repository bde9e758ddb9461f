package dev.troupe.core.runner;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.monitoring.Monitoring;
import dev.troupe.core.settings.Keys;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Reports work that is started inside a database transaction of the application. Troupe does not
 * join that transaction, so the work can overtake its commit, and survives its rollback.
 * Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class TransactionCheck {
  private static final String SETTING = "troupe.calls.in-transaction";
  private static final PerSystem<TransactionCheck> INSTANCE =
      new PerSystem<>(TransactionCheck::new);

  private final Monitoring monitoring;
  private final boolean rejects;
  private volatile Supplier<Optional<String>> writingTransaction = Optional::empty;

  private TransactionCheck(ActorSystem<?> system) {
    this.monitoring = Monitoring.get(system);
    this.rejects =
        new Keys(system.settings().config()).choice(SETTING, "warn", "reject").equals("reject");
  }

  public static TransactionCheck of(ActorSystem<?> system) {
    return INSTANCE.in(system);
  }

  /** Sets the function that describes the calling thread's uncommitted writing transaction. */
  public void detectWith(Supplier<Optional<String>> detector) {
    writingTransaction = detector;
  }

  /**
   * Checks a call on its caller's thread, before it has any effect.
   *
   * @param method such as {@code Sagas.start}
   * @param name that of the saga or queue
   * @throws IllegalStateException if it is rejected. A failed stage would let the transaction
   *     commit, because {@code get()} throws a checked exception
   */
  public void check(String method, String name) {
    writingTransaction
        .get()
        .ifPresent(it -> report("%s of '%s' was called inside %s".formatted(method, name, it)));
  }

  private void report(String problem) {
    String remedy =
        StageTracker.currentItem().isPresent()
            ? "Make the call with an idempotency key, after the transactional method has returned or in the next step"
            : "Make the call outside the transaction, and let a step or the job write the rows";
    String advice = "Its work could run before the commit, and despite a rollback. " + remedy;
    if (rejects) {
      throw new IllegalStateException(
          "%s, and was rejected (%s). %s".formatted(problem, SETTING, advice));
    }
    monitoring.emit("call-in-transaction", "problem", problem, "advice", advice);
  }
}
