package dev.troupe.transactions.typedsaga;

import dev.troupe.core.runner.Runner;
import dev.troupe.transactions.saga.Participant.Perform;
import dev.troupe.transactions.typedsaga.ParticipantState.Action;
import dev.troupe.transactions.typedsaga.ParticipantState.Change;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The requests of one partition whose functions have not been applied. They run in batches, in
 * which each sees the states that those before it have returned, so a batch needs one write. A
 * result counts if the state that it has read is current; otherwise the function runs again. Used
 * by one actor.
 */
final class PendingChanges {
  sealed interface Message {}

  /** Queues behind the results of a batch, so the next one reads the states that they leave. */
  record NextBatch() implements Message {}

  /**
   * @param read the state that the function has read; null for a new key
   */
  record Result(Task task, String read, CompletableFuture<Change> change) implements Message {}

  record Task(Perform request, String key, Action action) {}

  /** For a batch that repeats a function. If overtaken each time, it would never be applied. */
  private static final Duration REPEAT_OVERTAKEN_AFTER = Duration.ofSeconds(1);

  private static final int MAX_BATCH = 64;

  private final ActorRef<Message> self;
  private final ParticipantCalls calls;
  private final Runner firstCalls;
  private final Runner repeatedCalls;
  private final NavigableSet<String> pending = new TreeSet<>();
  private final Deque<Task> waiting = new ArrayDeque<>();
  private boolean isRepeating;
  private boolean isIdle = true;

  PendingChanges(ActorRef<Message> self, ParticipantCalls calls) {
    this.self = self;
    this.calls = calls;
    this.firstCalls = calls.serialRunner(ParticipantCalls.OVERTAKEN_AFTER);
    this.repeatedCalls = calls.serialRunner(REPEAT_OVERTAKEN_AFTER);
  }

  /** Ignores the retries of a pending request. */
  void submit(Task task) {
    if (pending.add(ParticipantCalls.id(task.request()))) {
      waiting.add(task);
      wake();
    }
  }

  private void wake() {
    if (isIdle) {
      isIdle = false;
      self.tell(new NextBatch());
    }
  }

  /** Returns whether the result is valid for these states. If it is stale, another follows. */
  boolean accept(Result result, Map<String, String> states) {
    if (!pending.contains(ParticipantCalls.id(result.task().request()))) {
      return false; // The call was abandoned, and its request is retried or decided.
    }

    if (Objects.equals(result.read(), states.get(result.task().key()))) {
      remove(result);
      return true;
    }
    waiting.addFirst(result.task());
    isRepeating = true;
    wake();
    return false;
  }

  void remove(Result result) {
    pending.remove(ParticipantCalls.id(result.task().request()));
  }

  boolean isBusy() {
    return !pending.isEmpty();
  }

  boolean hasPending(String saga) {
    return Objects.requireNonNullElse(pending.ceiling(saga + "/"), "").startsWith(saga + "/");
  }

  /** Starts a bounded batch, because each result holds a whole state until it is persisted. */
  void startBatch(Map<String, String> states) {
    isIdle = waiting.isEmpty();
    if (isIdle) {
      return;
    }
    Runner runner = isRepeating ? repeatedCalls : firstCalls;
    isRepeating = false;
    var changed = new ConcurrentSkipListMap<String, String>();
    for (int i = 0; i < MAX_BATCH && !waiting.isEmpty(); i++) {
      call(runner, waiting.remove(), states, changed);
    }
    runner.whenAvailable().thenRun(() -> self.tell(new NextBatch()));
  }

  private void call(
      Runner runner, Task task, Map<String, String> stored, Map<String, String> changed) {
    String key = task.key();
    var read = new AtomicReference<String>();
    var call =
        runner.call(
            calls.attempt(task.request()),
            () -> {
              String predecessor = changed.get(key);
              read.set(predecessor == null ? stored.get(key) : predecessor);
              Change change =
                  task.action().change().apply(task.request().facts(), any -> read.get());
              ParticipantState.checked(key, change.json());
              changed.compute(
                  key, (any, now) -> Objects.equals(now, predecessor) ? change.json() : now);
              // Sent while this call has the permit, which keeps the results in order.
              self.tell(new Result(task, read.get(), CompletableFuture.completedFuture(change)));
              return change;
            });
    call.result()
        .whenComplete(
            (change, failure) -> {
              if (failure != null) {
                self.tell(new Result(task, read.get(), CompletableFuture.failedFuture(failure)));
              }
            });
  }
}
