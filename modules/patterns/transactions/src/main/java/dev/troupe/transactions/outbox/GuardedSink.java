package dev.troupe.transactions.outbox;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.Callbacks;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.transactions.placement.Workers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Calls the application's sink outside the actor, one call at a time. A call that blocks keeps its
 * thread, and the others continue beside it.
 */
final class GuardedSink implements Sink {

  private static final Duration BLOCKED_AFTER = Duration.ofMillis(500);

  private final ActorSystem<?> system;
  private final Sink sink;
  private final Executor threads;

  /** The keys whose calls have not returned. They get no second thread. */
  private final Set<String> running = new ConcurrentSkipListSet<>();

  private final AtomicReference<CompletionStage<Done>> lastTurn =
      new AtomicReference<>(CompletableFuture.completedStage(Done.done()));

  static Sink perWorker(ActorSystem<?> system, Sink sink, int workers) {
    var all = Stream.generate(() -> new GuardedSink(system, sink)).limit(workers).toList();
    return (message, deadline) ->
        all.get(Workers.of(message.key(), workers)).send(message, deadline);
  }

  private GuardedSink(ActorSystem<?> system, Sink sink) {
    this.system = system;
    this.sink = sink;
    this.threads =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.outbox.dispatcher"));
  }

  @Override
  public CompletionStage<Receipt> send(Message message, Deadline deadline) {
    if (!running.add(message.key())) {
      return CompletableFuture.failedStage(
          new TimeoutException("An earlier call of the sink for this key still blocks its thread"));
    }
    var turn = new CompletableFuture<Done>();
    return lastTurn
        .getAndSet(turn)
        .thenComposeAsync(done -> call(message, deadline, () -> turn.complete(done)), threads);
  }

  private CompletionStage<Receipt> call(Message message, Deadline deadline, Runnable next) {
    var timer = Actors.schedule(system, BLOCKED_AFTER, next);
    CompletionStage<Receipt> receipt =
        deadline.hasPassed()
            ? CompletableFuture.failedStage(
                new TimeoutException("Earlier calls of the sink blocked"))
            : Callbacks.stage(() -> sink.send(message, deadline));
    running.remove(message.key());
    timer.cancel();
    next.run();
    return receipt;
  }
}
