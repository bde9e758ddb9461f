package dev.troupe.resilience.waitinglist;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.CallNotPermittedException;
import dev.troupe.resilience.CallNotPermittedException.By;
import dev.troupe.resilience.deadline.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tracks the requests that wait for a reply, up to a limit and each until its deadline.
 * Thread-safe.
 */
public final class RequestWaitingList<R extends Reply> {

  private final String name;
  private final int capacity;
  private final ActorSystem<?> system;
  private final long generation;
  private final AtomicLong numbers = new AtomicLong();
  private final AtomicInteger size = new AtomicInteger();
  private final Map<Long, CompletableFuture<R>> waiting = new ConcurrentSkipListMap<>();

  /**
   * Creates an empty list.
   *
   * @param name of the service that is called
   * @param capacity the maximum number of waiting requests; further ones are rejected at once
   */
  public RequestWaitingList(String name, int capacity, ActorSystem<?> system, NodeContext node) {
    this.name = name;
    this.capacity = capacity;
    this.system = system;
    this.generation = node.random("waiting-list-" + name).nextLong();
  }

  /** Returns the behavior of an actor that passes each reply to {@link #answered}. */
  public Behavior<R> receiver() {
    return Behaviors.receiveMessage(
        reply -> {
          answered(reply);
          return Behaviors.same();
        });
  }

  /**
   * Sends a request and waits for its reply.
   *
   * @param question sends the request, with this id
   * @return the reply. The stage fails with {@link TimeoutException} at the deadline, or with
   *     {@link CallNotPermittedException} if the list is full
   */
  public CompletionStage<R> ask(Deadline deadline, Consumer<RequestId> question) {
    if (size.getAndUpdate(taken -> taken < capacity ? taken + 1 : taken) >= capacity) {
      return CompletableFuture.failedFuture(
          new CallNotPermittedException(
              By.WAITING_LIST,
              Duration.ZERO,
              "Request rejected: %d requests are already waiting for %s"
                  .formatted(capacity, name)));
    }
    long number = numbers.incrementAndGet();
    Duration left = deadline.left();
    var answer = new CompletableFuture<R>();
    waiting.put(number, answer);
    Cancellable alarm = Actors.schedule(system, left, () -> expire(number, left));
    answer.whenComplete((reply, failure) -> alarm.cancel());
    try {
      question.accept(new RequestId(generation, number));
    } catch (Throwable e) {
      end(number, it -> it.completeExceptionally(e));
    }
    return answer;
  }

  /**
   * Completes the request that this reply belongs to.
   *
   * @return whether that request was still waiting
   */
  public boolean answered(R reply) {
    RequestId request = reply.request();
    return request != null // It is missing in older versions of a message.
        && request.generation() == generation
        && end(request.number(), it -> it.complete(reply));
  }

  private void expire(long number, Duration left) {
    end(
        number,
        it -> it.completeExceptionally(new TimeoutException("Request timed out after " + left)));
  }

  private boolean end(long number, Consumer<CompletableFuture<R>> how) {
    CompletableFuture<R> ended = waiting.remove(number);
    if (ended == null) {
      return false;
    }
    size.decrementAndGet();
    how.accept(ended);
    return true;
  }

  /** Returns the number of waiting requests. */
  public int size() {
    return size.get();
  }
}
