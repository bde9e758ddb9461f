package dev.troupe.resilience.bulkhead;

import dev.troupe.core.actor.Actors;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.CallNotPermittedException.By;
import dev.troupe.resilience.Guard;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.resilience.Results;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Limits the number of concurrent calls, and queues a few more. A call holds its permit until it
 * completes, but no longer than one second past its deadline.
 */
public final class Bulkhead implements Guard {

  /** How long a call that has not completed keeps its permit after its deadline. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final String name;
  private final BulkheadSettings settings;
  private final ActorSystem<?> system;
  private final SequencedSet<Waiting> queue = new LinkedHashSet<>();
  private int free;

  /** A queued call. */
  private final class Waiting {
    private final Runnable begin;
    private final Cancellable alarm;

    Waiting(Runnable begin, Duration longest, Runnable refuse) {
      this.begin = begin;
      this.alarm = Actors.schedule(system, longest, () -> giveUp(refuse));
    }

    private void giveUp(Runnable refuse) {
      synchronized (queue) {
        if (!queue.remove(this)) {
          return;
        }
      }
      refuse.run();
    }
  }

  /**
   * Creates a bulkhead with all permits free.
   *
   * @param name of the dependency
   */
  public Bulkhead(String name, BulkheadSettings settings, ActorSystem<?> system) {
    this.name = name;
    this.settings = settings;
    this.system = system;
    this.free = settings.maxConcurrentCalls();
  }

  @Override
  public <T> CompletionStage<T> call(Deadline deadline, Call<T> call) {
    synchronized (queue) {
      if (free == 0) {
        return enqueue(deadline, call);
      }
      free--;
    }
    return begin(deadline, call);
  }

  private <T> CompletionStage<T> enqueue(Deadline deadline, Call<T> call) {
    Duration longest = deadline.within(settings.maxWaitDuration()).left();
    if (queue.size() >= settings.queueCapacity() || longest.isZero()) {
      return CompletableFuture.failedFuture(refusal());
    }
    var answer = new CompletableFuture<T>();
    queue.add(
        new Waiting(
            () -> {
              if (answer.isDone()) {
                end(); // The caller has cancelled.
              } else {
                begin(deadline, call)
                    .whenComplete((value, failure) -> pass(value, failure, answer));
              }
            },
            longest,
            () -> answer.completeExceptionally(refusal())));
    return answer;
  }

  private static <T> void pass(T value, Throwable failure, CompletableFuture<T> answer) {
    if (failure == null) {
      Results.deliver(answer, value);
    } else {
      answer.completeExceptionally(Guard.cause(failure));
    }
  }

  private CallNotPermittedException refusal() {
    return new CallNotPermittedException(
        By.BULKHEAD,
        Duration.ZERO,
        "Call to %s rejected: all %d permits are in use (bulkhead.max-concurrent-calls)"
            .formatted(name, settings.maxConcurrentCalls()));
  }

  private <T> CompletionStage<T> begin(Deadline deadline, Call<T> call) {
    var result = call.tried(deadline);
    var isReleased = new AtomicBoolean();
    Runnable release =
        () -> {
          if (isReleased.compareAndSet(false, true)) {
            end();
          }
        };
    // Not the stage that whenComplete returns: cancelling that one would skip the release.
    var answer = new CompletableFuture<T>();
    result.whenComplete(
        (value, failure) -> {
          release.run();
          pass(value, failure, answer);
        });
    if (!isReleased.get()) {
      Cancellable alarm = Actors.schedule(system, deadline.left().plus(GRACE), release);
      result.whenComplete((value, failure) -> alarm.cancel());
    }
    return answer;
  }

  /** Passes a permit to the oldest queued call, or frees it. */
  private void end() {
    Waiting next;
    synchronized (queue) {
      if (queue.isEmpty()) {
        free++;
        return;
      }
      next = queue.removeFirst();
    }
    next.alarm.cancel();
    system.executionContext().execute(next.begin);
  }

  /** Returns the number of free permits. */
  public int availableConcurrentCalls() {
    synchronized (queue) {
      return free;
    }
  }
}
