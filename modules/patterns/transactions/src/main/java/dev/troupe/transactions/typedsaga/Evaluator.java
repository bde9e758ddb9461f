package dev.troupe.transactions.typedsaga;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.typedsaga.ParticipantState.Change;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Calls a participant's functions or a service outside its actor, one batch at a time. If a call
 * hangs, the rest of its batch continues on another thread. A result is valid whenever the state
 * that it read is current; otherwise the request is evaluated again. Used by one actor.
 */
final class Evaluator {

  /** What the actor passes to {@link #receive}. */
  sealed interface Message {}

  /**
   * @param key of the state that the code changes
   * @param code gets the stored states, and returns null if it keeps none here
   */
  record Task(Perform request, String key, Function<Function<String, String>, Change> code) {
    static Task of(Perform request, Consumer<Perform> code) {
      return new Task(
          request,
          "",
          states -> {
            code.accept(request);
            return null;
          });
    }
  }

  private record Next() implements Message {}

  private record Inspect(Batch batch, int leftBefore) implements Message {}

  private record Finished(Batch batch) implements Message {}

  /**
   * @param read the states that the function has read, with null for a new key
   */
  record Result(Task task, Map<String, String> read, CompletableFuture<Change> change) {}

  private record Batch(Queue<Task> requests, Queue<Result> results, Duration timeout) {}

  private static final Duration STALL_TIMEOUT = Duration.ofMillis(50);

  /** For a call that has returned before. If overtaken each time, it would never be applied. */
  private static final Duration REPEAT_TIMEOUT = Duration.ofSeconds(1);

  /** Java cannot stop a thread, so at this number the participant waits for a call to return. */
  private static final int MAX_THREADS = 2_000;

  private final ActorRef<Object> self;
  private final TimerScheduler<Object> timers;
  private final Executor executor;

  private final NavigableSet<String> pending = new TreeSet<>();
  private final Deque<Task> waiting = new ArrayDeque<>();
  private Duration timeout = STALL_TIMEOUT;
  private Batch current;
  private boolean isIdle = true;
  private int threads;

  Evaluator(ActorContext<Object> context, TimerScheduler<Object> timers) {
    this.self = context.getSelf();
    this.timers = timers;
    this.executor =
        context
            .getSystem()
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("troupe.saga.dispatcher"));
  }

  /** Returns an actor that runs a task for each of its messages. */
  static Behavior<Object> stateless(Function<Object, Task> toTask) {
    return Actors.withTimers((context, timers) -> new Evaluator(context, timers).behavior(toTask));
  }

  private Behavior<Object> behavior(Function<Object, Task> toTask) {
    return Behaviors.receiveMessage(
        message -> {
          switch (message) {
            case Message it -> receive(it, Collections.emptySortedMap());
            case Result it -> accept(it, Collections.emptySortedMap());
            default -> submit(toTask.apply(message));
          }
          return Behaviors.same();
        });
  }

  /** Ignores the retries of a pending request, so that one that hangs takes only one thread. */
  void submit(Task task) {
    if (pending.add(id(task.request()))) {
      waiting.add(task);
      wake();
    }
  }

  private void wake() {
    if (isIdle) {
      isIdle = false;
      self.tell(new Next());
    }
  }

  /** Returns whether the result is valid for these states. Otherwise another result follows. */
  boolean accept(Result result, Map<String, String> states) {
    if (result.read().entrySet().stream()
        .allMatch(it -> Objects.equals(it.getValue(), states.get(it.getKey())))) {
      pending.remove(id(result.task().request()));
      return true;
    }
    waiting.addFirst(result.task());
    timeout = REPEAT_TIMEOUT;
    wake();
    return false;
  }

  boolean isBusy() {
    return !pending.isEmpty();
  }

  boolean hasPending(String saga) {
    return Objects.requireNonNullElse(pending.ceiling(saga + "/"), "").startsWith(saga + "/");
  }

  private static String id(Perform request) {
    return request.saga() + "/" + request.key() + "/" + request.what();
  }

  /**
   * @param states read by other threads
   */
  void receive(Message message, Map<String, String> states) {
    switch (message) {
      case Next() when waiting.isEmpty() -> isIdle = true;
      case Next() -> {
        var batch =
            new Batch(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>(), timeout);
        // Bounded, because each result holds a whole state until it is persisted.
        for (int i = 0; i < GroupCommit.MAX_EVENTS && !waiting.isEmpty(); i++) {
          batch.requests().add(waiting.remove());
        }
        current = batch;
        timeout = STALL_TIMEOUT;
        threads++;
        inspectLater(batch);
        executor.execute(() -> evaluate(batch, states));
      }
      case Inspect(var batch, var left) when batch != current -> {}
      case Inspect(var batch, var left)
          when left == batch.requests().size() && threads < MAX_THREADS ->
          close(batch);
      case Inspect(var batch, var left) -> {
        drain(batch.results(), self::tell);
        inspectLater(batch);
      }
      case Finished(var batch) -> {
        threads--;
        close(batch);
      }
    }
  }

  private void inspectLater(Batch batch) {
    timers.startSingleTimer(
        new Next(), new Inspect(batch, batch.requests().size()), batch.timeout());
  }

  /** The next batch queues behind the results, so it reads the states that they leave. */
  private void close(Batch batch) {
    drain(batch.results(), self::tell);
    drain(batch.requests(), waiting::add);
    if (batch == current) {
      current = null;
      timers.cancel(new Next());
      self.tell(new Next());
    }
  }

  private void evaluate(Batch batch, Map<String, String> states) {
    var changed = new TreeMap<String, String>();
    drain(
        batch.requests(),
        request -> {
          var read = new TreeMap<String, String>();
          Function<String, String> reader =
              key -> {
                read.put(key, changed.getOrDefault(key, states.get(key)));
                return read.get(key);
              };
          var change =
              CompletableFuture.completedFuture(request).thenApply(it -> it.code().apply(reader));
          if (!read.isEmpty()) {
            change.thenAccept(it -> changed.put(it.key(), it.json()));
          }
          batch.results().add(new Result(request, read, change));
        });
    self.tell(new Finished(batch));
  }

  private static <T> void drain(Queue<T> queue, Consumer<T> action) {
    for (T next = queue.poll(); next != null; next = queue.poll()) {
      action.accept(next);
    }
  }
}
