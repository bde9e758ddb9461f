package dev.troupe.replication;

import dev.troupe.core.Bytes;
import dev.troupe.core.codec.Decoded;
import dev.troupe.core.extension.JsonValues;
import dev.troupe.core.extension.OutcomeUnknownException;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.extension.UnavailableException;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.runner.StageTracker;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.time.version.Dot;
import dev.troupe.time.version.VersionVector;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.Patterns;
import org.apiguardian.api.API;

/**
 * Values of type {@code V} in the store, as JSON. A stage fails with {@link RejectedException} for
 * an invalid key or value, with {@link UnavailableException} if nothing was written, and with
 * {@link OutcomeUnknownException} if a write may still appear. Under overload, a call fails at once
 * with {@link UnavailableException}. Immutable.
 */
@API(status = API.Status.STABLE)
public final class ReplicatedStore<V> {

  /**
   * The result of a read.
   *
   * @param values none if the key is absent, and several (siblings) after concurrent writes
   */
  public record Entry<V>(String key, List<V> values, VersionVector context) {}

  /** Remembers the JSON, so that a write keeps the fields that only other builds know. */
  private static final class ReadValues<V> extends AbstractList<V> {
    final List<Decoded<V>> siblings;

    ReadValues(List<Decoded<V>> siblings) {
      this.siblings = siblings;
    }

    @Override
    public V get(int index) {
      return siblings.get(index).value();
    }

    @Override
    public int size() {
      return siblings.size();
    }
  }

  private static final int READ_BACK_ATTEMPTS = 5;

  private final Replication node;
  private final String prefix;
  private final JsonValues<V> json;
  private final Level level;

  ReplicatedStore(Replication node, String prefix, JsonValues<V> json, Level level) {
    this.node = node;
    this.prefix = prefix;
    this.json = json;
    this.level = level;
  }

  /** Returns the same store with another consistency level. */
  public ReplicatedStore<V> withLevel(Level other) {
    return new ReplicatedStore<>(node, prefix, json, other);
  }

  public CompletionStage<Entry<V>> get(String key) {
    return StageTracker.droppable(node.calls.run(level, () -> read(key)));
  }

  private CompletionStage<Entry<V>> read(String key) {
    return node.read(prefix + key, level)
        .handle(
            (reply, timedOut) -> {
              if (!(reply instanceof Store.Found found)) {
                throw failure(key, reply, UnavailableException::new);
              }
              var stored = found.siblings().values().stream().flatMap(it -> it.value().stream());
              var values =
                  new ReadValues<>(stored.map(bytes -> json.decode(bytes.text())).toList());
              return new Entry<>(key, values, found.siblings().context());
            });
  }

  /** Replaces the values that were read. A concurrent write is kept as a sibling. */
  public CompletionStage<Done> put(Entry<V> read, V value) {
    return node.calls.run(level, () -> replace(read, value));
  }

  /**
   * Like {@link #put}, and returns an entry that includes this write, to pass to the next one. It
   * also has the values that were written concurrently, because the next write replaces them all.
   */
  public CompletionStage<Entry<V>> putAndGet(Entry<V> read, V value) {
    return node.calls.run(
        level,
        () ->
            writeValue(read, value)
                .thenCompose(written -> readBack(read.key(), written.dot(), READ_BACK_ATTEMPTS)));
  }

  /** A read at a low level can miss the write, until that has reached the other replicas. */
  private CompletionStage<Entry<V>> readBack(String key, Dot write, int attempts) {
    return read(key)
        .handle((entry, failure) -> Optional.ofNullable(entry))
        .thenCompose(
            found -> {
              if (found.filter(it -> it.context().covers(write)).isPresent()) {
                return CompletableFuture.completedStage(found.get());
              } else if (attempts == 1) {
                throw new OutcomeUnknownException(
                    "'%s%s' was written, but could not be read back: read it before the next write"
                        .formatted(prefix, key));
              }
              return Patterns.after(
                  Duration.ofMillis(100), node.system, () -> readBack(key, write, attempts - 1));
            });
  }

  private CompletionStage<Done> replace(Entry<V> read, V value) {
    return writeValue(read, value).thenApply(written -> Done.done());
  }

  private CompletionStage<Store.Written> writeValue(Entry<V> read, V value) {
    return CompletableFuture.completedStage(value)
        .thenApply(
            it ->
                Bytes.of(
                    read.values() instanceof ReadValues<V> old
                        ? json.replace(old.siblings, it)
                        : json.write(it)))
        .thenCompose(
            bytes ->
                write(
                    read,
                    to -> new Store.Put(prefix + read.key(), bytes, read.context(), level, to)));
  }

  /** Deletes the values that were read. A concurrent write is kept. */
  public CompletionStage<Done> delete(Entry<V> read) {
    return node.calls.run(
        level,
        () ->
            write(read, to -> new Store.Delete(prefix + read.key(), read.context(), level, to))
                .thenApply(written -> Done.done()));
  }

  /** Reads a key, and replaces its values with the function's result. It is not atomic. */
  public CompletionStage<Done> update(String key, Function<List<V>, V> merge) {
    return node.updates.run(
        level,
        () ->
            read(key)
                .thenCompose(
                    read ->
                        Runner.callAlone(
                                node.system,
                                "store",
                                "update",
                                prefix + key,
                                () -> replace(read, merge.apply(read.values())))
                            .result()));
  }

  private CompletionStage<Store.Written> write(
      Entry<V> read, Function<ActorRef<Store.PutReply>, Store.Command> request) {
    return node.ask(request)
        .handle(
            (reply, timedOut) -> {
              if (reply instanceof Store.Written written) {
                return written;
              }
              throw failure(
                  read.key(),
                  reply,
                  it -> new OutcomeUnknownException(it + ". The write may still appear"));
            });
  }

  private RuntimeException failure(
      String key, Store.Reply reply, Function<String, RuntimeException> incomplete) {
    String about = "The request for '%s%s' failed: ".formatted(prefix, key);
    return switch (reply) {
      case Store.Refused it -> RejectedException.byTroupe(about + it.reason());
      case Store.Overloaded it ->
          new UnavailableException(about + "reached troupe.store.max-requests = " + it.limit());
      case Store.Unknown it -> incomplete.apply(about + it.silent() + " did not reply");
      case Store.NotEnough it ->
          incomplete.apply(
              about
                  + "%s needs %d replicas, but only %s of %s replied"
                      .formatted(
                          level, it.needed(), it.acknowledged(), node.replicas(prefix + key)));
      case null, default -> incomplete.apply(about + "this node's coordinator did not reply");
    };
  }
}
