package dev.troupe.resilience;

import dev.troupe.core.actor.PerSystem;
import dev.troupe.core.ask.Asks;
import dev.troupe.core.extension.FailureKind;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.breaker.CircuitBreaker;
import dev.troupe.resilience.bulkhead.Bulkhead;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.deadline.TimeLimiter;
import dev.troupe.resilience.retry.NestedAttempts;
import dev.troupe.resilience.retry.Retry;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A service that this node calls, protected by all guards. Its callers share one retry budget,
 * circuit breaker and bulkhead. The order is resilience4j's, from the outside in: retry, circuit
 * breaker, time limiter, bulkhead.
 */
public final class Dependency implements Guard {

  /** The dependencies of an actor system. */
  private static final PerSystem<Map<String, Dependency>> BY_NAME =
      new PerSystem<>(system -> new ConcurrentSkipListMap<>());

  private final String name;
  private final NodeContext node;
  private final ActorSystem<?> system;
  private final AtomicLong calls = new AtomicLong();
  private final Map<Long, CompletableFuture<?>> open = new ConcurrentSkipListMap<>();
  private volatile boolean ended;
  private final CircuitBreaker circuitBreaker;
  private final Bulkhead bulkhead;
  private final Guard all;

  private Dependency(
      String name, ResilienceSettings settings, ActorSystem<?> system, NodeContext node) {
    this.name = name;
    this.node = node;
    this.system = system;
    this.circuitBreaker =
        new CircuitBreaker(name, settings.circuitBreaker(), node.monotonic(), node.trace());
    this.bulkhead = new Bulkhead(name, settings.bulkhead(), system);
    this.all =
        new Retry(name, settings.retry(), system, node)
            .around(circuitBreaker)
            .around(new TimeLimiter(system, settings.timeout(), settings.reserve()))
            .around(bulkhead);
    system.getWhenTerminated().thenRun(this::end);
  }

  /** After termination no timer fires, so pending calls would never time out. */
  private void end() {
    ended = true;
    open.values()
        .forEach(
            call ->
                call.completeExceptionally(
                    new TimeoutException(
                        "The actor system terminated before the call completed.")));
  }

  /**
   * Returns the actor system's instance with this name, configured by {@code
   * troupe.resilience.NAME}.
   *
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid
   */
  public static Dependency of(ActorSystem<?> system, NodeContext node, String name) {
    Dependency known = BY_NAME.in(system).get(name);
    return known != null
        ? known
        : of(system, node, name, ResilienceSettings.from(system.settings().config(), name));
  }

  /** Returns the actor system's instance with this name. The settings apply only if it is new. */
  public static Dependency of(
      ActorSystem<?> system, NodeContext node, String name, ResilienceSettings settings) {
    return BY_NAME
        .in(system)
        .computeIfAbsent(name, fresh -> new Dependency(name, settings, system, node));
  }

  /**
   * {@inheritDoc} The stage also fails if the actor system terminates. Once the caller cancels it,
   * no further attempt starts.
   */
  @Override
  public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
    Call<T> nested = NestedAttempts.of(call);
    return StageTracker.track(() -> callGuarded(deadline, nested));
  }

  private <T> CompletionStage<T> callGuarded(Deadline deadline, Call<T> call) {
    // An attempt may still be waiting in the bulkhead's queue when the caller cancels.
    long start = node.monotonic().nanos();
    var isOver = new AtomicBoolean();
    CompletableFuture<T> answer =
        all.<T>call(deadline, left -> isOver.get() ? abandoned() : call.begin(left))
            .toCompletableFuture();
    if (!answer.isDone()) {
      long number = calls.incrementAndGet();
      open.put(number, answer);
      answer.whenComplete(
          (value, failure) -> {
            isOver.set(true);
            open.remove(number);
          });
      if (ended) {
        end();
      }
    }
    answer.whenComplete((value, failure) -> measure(failure, node.monotonic().nanos() - start));
    return answer;
  }

  private void measure(Throwable failure, long nanos) {
    String outcome =
        switch (failure == null ? null : Guard.cause(failure)) {
          case null -> "success";
          case CallNotPermittedException it -> it.by().name().toLowerCase(Locale.ROOT);
          case TimeoutException it -> "timeout";
          case Throwable it when FailureKind.of(it).isRejection() -> "success";
          default -> "failure";
        };
    node.trace()
        .measure("dependency-call", "dependency", name, "outcome", outcome, "seconds", nanos / 1e9);
  }

  private static <T> CompletionStage<T> abandoned() {
    return CompletableFuture.failedStage(
        new CallNotPermittedException(
            CallNotPermittedException.By.DEADLINE,
            Duration.ZERO,
            "The caller no longer waits for the result."));
  }

  /**
   * Asks an actor.
   *
   * @param question builds the request from the attempt's deadline and the reply address
   */
  public <Q, R> CompletionStage<R> ask(
      Deadline deadline, ActorRef<Q> target, BiFunction<Deadline, ActorRef<R>, Q> question) {
    return call(
        deadline,
        left ->
            Asks.get(system)
                .ask(target, (ActorRef<R> self) -> question.apply(left, self), left.left()));
  }

  public CircuitBreaker circuitBreaker() {
    return circuitBreaker;
  }

  public Bulkhead bulkhead() {
    return bulkhead;
  }
}
