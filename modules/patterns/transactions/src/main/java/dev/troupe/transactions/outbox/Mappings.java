package dev.troupe.transactions.outbox;

import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.Call;
import dev.troupe.core.runner.Runner;
import dev.troupe.transactions.outbox.Backlog.Item;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * Calls the application's payload and lane functions outside the actor: one at a time unless one
 * blocks, and always in order per key. Used by one actor.
 */
final class Mappings {
  /**
   * The end of one call of the payload function.
   *
   * @param payload empty if the event is skipped, or the call has failed
   */
  record Result(Item item, Optional<String> payload, Optional<Throwable> failure) {}

  private final OutboxContext outbox;
  private final MessageMapper mapper;
  private final Runner runner;
  private final Runnable onResults;
  private final SequencedSet<Item> unfinished = new LinkedHashSet<>();

  /** One message per result would overflow the stash of an actor that is persisting. */
  private final List<Result> results = new ArrayList<>();

  /**
   * @param onResults called on any thread, when {@link #takeResults} has some again
   */
  Mappings(OutboxContext outbox, Runner runner, Runnable onResults) {
    this.outbox = outbox;
    this.mapper = outbox.mapper();
    this.runner = runner;
    this.onResults = onResults;
  }

  /** Returns the key of an event. Thread-safe. */
  CompletionStage<String> key(EventEnvelope event) {
    if (!mapper.mayBlock() || !mapper.hasLanes()) {
      return CompletableFuture.completedStage(mapper.key(event));
    }
    // Not the item of the default lane, whose payload function may hang.
    var attempt =
        new Attempt(event.persistenceId() + ":", "lane", 1, outbox.settings().callTimeout());
    return runner.call(attempt, () -> mapper.key(event)).result();
  }

  /**
   * Starts to map an item that has no payload yet, and returns whether it did. Its event is in the
   * item if it was read from the journal, and in the state if it was redriven.
   */
  boolean startIfUnmapped(Item item, OutboxState state) {
    if (item.unmapped.isPresent()) {
      start(
          item,
          () -> {
            item.unmapped = item.unmapped.map(mapper::reread);
            return item.unmapped.orElseThrow();
          });
    } else if (!item.isMapped) {
      state.unmapped(item.message).ifPresent(stored -> start(item, () -> mapper.restore(stored)));
    }
    return item.mapping.isPresent();
  }

  private void start(Item item, Supplier<EventEnvelope> event) {
    var attempt =
        new Attempt(item.message.key(), "map", item.attempts + 1, outbox.settings().callTimeout());
    var call =
        runner.call(
            attempt,
            () -> {
              item.busySince = OptionalLong.of(outbox.node().monotonic().nanos());
              return mapper.map(event.get());
            });
    item.mapping = Optional.of(call);
    unfinished.add(item);
    call.result()
        .whenComplete(
            (payload, failure) ->
                add(
                    new Result(
                        item,
                        failure == null ? payload : Optional.empty(),
                        Optional.ofNullable(failure))));
  }

  private synchronized void add(Result result) {
    results.add(result);
    if (results.size() == 1) {
      onResults.run();
    }
  }

  /** Passes on the results that have arrived. Each item counts as being mapped until its turn. */
  void takeResults(Consumer<Result> consumer) {
    List<Result> taken;
    synchronized (this) {
      taken = List.copyOf(results);
      results.clear();
    }
    for (Result result : taken) {
      unfinished.remove(result.item());
      result.item().mapping = Optional.empty();
      result.item().busySince = OptionalLong.empty();
      consumer.accept(result);
    }
  }

  /** Withdraws the calls that have not started, the latest first so that none starts meanwhile. */
  void withdrawAll() {
    unfinished.reversed().forEach(it -> it.mapping.ifPresent(Call::withdraw));
  }
}
