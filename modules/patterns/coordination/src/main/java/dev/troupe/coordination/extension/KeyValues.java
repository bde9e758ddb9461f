package dev.troupe.coordination.extension;

import dev.troupe.coordination.config.Key;
import dev.troupe.coordination.config.Key.Condition;
import dev.troupe.coordination.config.Key.Operation;
import dev.troupe.coordination.config.Watcher;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.extension.UnreadableData;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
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

/**
 * The keys, with values of one type. Reads and writes are linearizable. Under overload they may
 * fail at once; see {@link CoordinationService}. Thread-safe.
 */
@API(status = API.Status.STABLE)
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
    return StageTracker.droppable(
        service.gets.run(call -> service.read(new Key.Get(key), call).thenApply(typed)));
  }

  /** Writes a key, whatever its value is. */
  public CompletionStage<Done> put(String key, T value) {
    return service.puts.run(
        call -> write(call, List.of(), putting(key, value)).thenApply(it -> Done.done()));
  }

  /** Deletes a key, if it exists. */
  public CompletionStage<Done> delete(String key) {
    return service.deletes.run(
        call ->
            write(call, List.of(), Operation.delete(present(key))).thenApply(it -> Done.done()));
  }

  /** Writes a key unless it has changed since it was read, and returns whether it did. */
  public CompletionStage<Boolean> compareAndSet(Versioned<T> read, T value) {
    var unchanged = List.of(Condition.revision(read.key(), read.revision()));
    if (read.value().isEmpty() || value instanceof String) {
      return service.updates.run(call -> write(call, unchanged, putting(read.key(), value)));
    }
    // Only the stored text has the fields that this build does not know.
    return service.updates.run(
        call ->
            service
                .read(new Key.Get(read.key()), call)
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
    return service.updates.run(call -> update(call, key, change, MAX_UPDATE_ATTEMPTS));
  }

  private CompletionStage<T> update(
      CompletableFuture<?> call, String key, Function<Optional<T>, T> change, int attempts) {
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
        .read(new Key.Get(key), call)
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
   * changes. A slow consumer gets the latest map. The source outlasts changes of leader, and
   * completes at shutdown.
   *
   * <p>A key that this build cannot read keeps its last readable value. If it has had none, the
   * source emits nothing until the key is corrected or deleted. The log and the journal's status
   * name such a key. A key that has only ever held another type, such as a text among records, is
   * named there too, but left out.
   *
   * <p>Give each type its own prefix, because a watch sees only the names of fields. A record
   * counts as a version of this type if it has a migration, or if the two share at least half the
   * fields of the smaller. So a new watch also leaves out a version whose fields were mostly
   * renamed without a migration.
   *
   * <p>A version that lacks a field of this type, and has an unknown one, is unreadable unless the
   * missing field is an {@code Optional}. So use {@code Optional} for a field that is new, or that
   * {@code @JsonInclude} can omit. If you have removed the unknown field, name it in
   * {@code @JsonIgnoreProperties}.
   */
  public Source<SortedMap<String, T>, NotUsed> watch(String prefix) {
    return Source.<SortedMap<String, T>, NotUsed>fromMaterializer(
            (materializer, attributes) -> {
              var values =
                  new WatchedValues<T>(
                      prefix, (key, text) -> decode(prefix + key, text), payloads::isOfAnotherType);
              return Source.<Done>queue(1, OverflowStrategy.dropHead())
                  .mapMaterializedValue(updates -> feed(prefix, values, updates))
                  .mapConcat(update -> values.take());
            })
        .mapMaterializedValue(started -> NotUsed.notUsed());
  }

  private NotUsed feed(
      String prefix, WatchedValues<T> values, SourceQueueWithComplete<Done> updates) {
    var watcher =
        service.tasks.start(
            Watcher.withChanges(
                service.protocol(),
                prefix,
                (texts, changed) -> {
                  values.add(texts, changed);
                  updates.offer(Done.done());
                }),
            () -> {
              updates.complete();
              return CompletableFuture.completedFuture(null);
            });
    var system = service.protocol().system();
    List<Runnable> unregister =
        List.of(
            UnreadableData.of(system).register(values::problem),
            UnreadableData.omitted(system).register(values::omission));
    updates
        .watchCompletion()
        .handle(
            (done, failure) -> {
              unregister.forEach(Runnable::run);
              return watcher.cancel();
            });
    return NotUsed.notUsed();
  }

  private T decode(String key, String text) {
    try {
      return payloads.readWatched(text);
    } catch (RejectedException e) {
      var log = service.protocol().system().log();
      log.warn(
          "A watch cannot read the key {}. It keeps the last readable value, or {} if there is none. Correct or delete the key, or deploy a build that can read it: {}",
          Texts.cut(key, 100),
          payloads.isOfAnotherType(text) ? "omits the key" : "pauses",
          e.getMessage());
      throw e;
    }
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
