package dev.troupe.coordination.extension;

import dev.troupe.consensus.extension.Stages;
import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.Runner;
import dev.troupe.text.Texts;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.SourceQueueWithComplete;
import org.apiguardian.api.API;

/** The keys, with values of one type. Reads and writes are linearizable. Thread-safe. */
@API(status = API.Status.EXPERIMENTAL)
public final class KeyValues<T> {

  /** A key as it was read, with the revision of its latest write; 0 if it is absent. */
  public record Versioned<T>(String key, Optional<T> value, long revision) {}

  private static final int MAX_UPDATE_ATTEMPTS = 100;

  private final CoordinationService service;
  private final Payloads<T> payloads;

  KeyValues(CoordinationService service, Payloads<T> payloads) {
    this.service = service;
    this.payloads = payloads;
  }

  /** Reads a key. Fails with {@link RejectedException} if its value has another type. */
  public CompletionStage<Versioned<T>> get(String key) {
    Function<Key.Entry, Versioned<T>> typed =
        entry -> new Versioned<>(key, entry.value().map(payloads::read), entry.revision());
    return Stages.call(() -> service.ask(new Key.Get(key)).thenApply(typed));
  }

  /** Writes a key, whatever its value is. */
  public CompletionStage<Done> put(String key, T value) {
    return Stages.cancellable(
        call -> write(call, List.of(), putting(key, value)).thenApply(it -> Done.done()));
  }

  /** Deletes a key, if it exists. */
  public CompletionStage<Done> delete(String key) {
    return Stages.cancellable(
        call ->
            write(call, List.of(), Operation.delete(present(key))).thenApply(it -> Done.done()));
  }

  /** Writes a key unless it has changed since it was read, and returns whether it did. */
  public CompletionStage<Boolean> compareAndSet(Versioned<T> read, T value) {
    var unchanged = List.of(Condition.revision(read.key(), read.revision()));
    if (read.value().isEmpty() || value instanceof String) {
      return Stages.cancellable(call -> write(call, unchanged, putting(read.key(), value)));
    }
    // Only the stored text has the fields that this build does not know.
    return Stages.cancellable(
        call ->
            service
                .ask(new Key.Get(read.key()))
                .thenCompose(
                    now ->
                        now.revision() == read.revision()
                            ? replace(call, read.key(), now, old -> value)
                            : CompletableFuture.completedStage(false)));
  }

  private CompletionStage<Boolean> replace(
      Future<?> call, String key, Key.Entry read, Function<Optional<T>, T> change) {
    var put = Operation.put(present(key), payloads.replace(read.value(), change));
    return write(call, List.of(Condition.revision(key, read.revision())), put);
  }

  /**
   * Reads a key and writes the function's result with {@link #compareAndSet}. After a conflict it
   * starts again, and after 100 it fails with {@link UnavailableException}.
   *
   * @return the value that was written
   */
  public CompletionStage<T> update(String key, Function<Optional<T>, T> change) {
    return Stages.cancellable(call -> update(call, key, change, MAX_UPDATE_ATTEMPTS));
  }

  private CompletionStage<T> update(
      Future<?> call, String key, Function<Optional<T>, T> change, int attempts) {
    if (attempts == 0) {
      throw new UnavailableException(
          "key '%s' was changed by other writers in each of %d attempts: use a lock or a state machine"
              .formatted(Texts.cut(key, 100), MAX_UPDATE_ATTEMPTS));
    }
    var result = new CompletableFuture<T>();
    Function<Optional<T>, T> recording =
        change.andThen(
            next -> {
              result.complete(next);
              return next;
            });
    return service
        .ask(new Key.Get(key))
        .thenCompose(
            read ->
                Runner.callAlone(
                        service.protocol().system(),
                        "key",
                        "update",
                        key,
                        () -> replace(call, key, read, recording))
                    .result())
        .thenCompose(written -> written ? result : update(call, key, change, attempts - 1));
  }

  /**
   * Emits all keys with a prefix, without that prefix: at the start, and after each batch of
   * changes. A slow consumer gets the latest map. A value of another type is logged and left out.
   * The source outlasts changes of leader, and completes at shutdown.
   */
  public Source<SortedMap<String, T>, NotUsed> watch(String prefix) {
    return Source.<SortedMap<String, String>>queue(1, OverflowStrategy.dropHead())
        .mapMaterializedValue(queue -> feed(prefix, queue))
        .map(texts -> decode(prefix, texts));
  }

  private NotUsed feed(String prefix, SourceQueueWithComplete<SortedMap<String, String>> queue) {
    var watcher =
        service.tasks.start(
            Watcher.all(service.protocol(), prefix, queue::offer),
            () -> {
              queue.complete();
              return CompletableFuture.completedFuture(null);
            });
    queue.watchCompletion().handle((done, failure) -> watcher.cancel());
    return NotUsed.notUsed();
  }

  private SortedMap<String, T> decode(String prefix, SortedMap<String, String> texts) {
    var values = new TreeMap<String, T>();
    for (var entry : texts.entrySet()) {
      try {
        values.put(entry.getKey(), payloads.read(entry.getValue()));
      } catch (RejectedException e) {
        String key = Texts.cut(prefix + entry.getKey(), 100);
        service.protocol().system().log().warn("A watch omits key {}: {}", key, e.getMessage());
      }
    }
    return Collections.unmodifiableSortedMap(values);
  }

  private static String present(String key) {
    return Optional.ofNullable(key)
        .orElseThrow(() -> RejectedException.byTroupe("A key must not be null"));
  }

  private Operation putting(String key, T value) {
    return Operation.put(present(key), payloads.write(value));
  }

  private CompletionStage<Boolean> write(
      Future<?> call, List<Condition> conditions, Operation operation) {
    var write = new Key.Write(0, conditions, List.of(operation));
    return service.ask(write, call).thenApply(Key.Written.class::isInstance);
  }
}
