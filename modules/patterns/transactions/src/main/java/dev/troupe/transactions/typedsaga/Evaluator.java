package dev.troupe.transactions.typedsaga;

import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import dev.troupe.transactions.typedsaga.ParticipantState.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Calls a participant's functions outside its actor, one batch at a time. If a call hangs, the rest
 * of its batch continues on another thread. The functions are pure, so a result is valid whenever
 * the state that it read is current; otherwise the request is evaluated again. Used by one actor.
 */
final class Evaluator {

  /** What the actor passes to {@link #receive}. */
  sealed interface Message {}

  private record Next() implements Message {}

  private record Inspect(Batch batch, int leftBefore) implements Message {}

  private record Finished(Batch batch) implements Message {}

  /**
   * @param read the states that the function has read, with null for a new key
   */
  record Result(Perform request, Map<String, String> read, CompletableFuture<Change> change) {}

  private record Batch(Queue<Perform> requests, Queue<Result> results) {}

  private static final Duration STALL_TIMEOUT = Duration.ofMillis(50);

  /** Java cannot stop a thread, so at this number the participant waits for a call to return. */
  private static final int MAX_THREADS = 2_000;

  private final ActorRef<Object> self;
  private final TimerScheduler<Object> timers;
  private final Executor executor;
  private final Map<String, Action> actions;
  private final NavigableSet<String> pending = new TreeSet<>();
  private final List<Perform> waiting = new ArrayList<>();
  private Batch current;
  private boolean isIdle = true;
  private int threads;

  Evaluator(
      ActorContext<Object> context, TimerScheduler<Object> timers, Map<String, Action> actions) {
    this.self = context.getSelf();
    this.timers = timers;
    this.executor =
        context
            .getSystem()
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("troupe.saga.dispatcher"));
    this.actions = actions;
  }

  /** Ignores the retries of a pending request, so that one that hangs takes only one thread. */
  void submit(Perform request) {
    if (pending.add(id(request))) {
      waiting.add(request);
      if (isIdle) {
        isIdle = false;
        self.tell(new Next());
      }
    }
  }

  /** Returns whether the result is valid for these states. */
  boolean accept(Result result, Map<String, String> states) {
    pending.remove(id(result.request()));
    return result.read().entrySet().stream()
        .allMatch(it -> Objects.equals(it.getValue(), states.get(it.getKey())));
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
        var batch = new Batch(new ConcurrentLinkedQueue<>(waiting), new ConcurrentLinkedQueue<>());
        current = batch;
        threads++;
        waiting.clear();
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
    timers.startSingleTimer(new Next(), new Inspect(batch, batch.requests().size()), STALL_TIMEOUT);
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
              CompletableFuture.completedFuture(actions.get(request.what()))
                  .thenApply(it -> it.change().apply(request.facts(), reader));
          change.thenAccept(it -> changed.put(it.key(), it.json()));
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
