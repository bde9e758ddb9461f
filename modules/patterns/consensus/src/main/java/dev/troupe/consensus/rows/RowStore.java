package dev.troupe.consensus.rows;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.consensus.state.Host;
import dev.troupe.core.Bytes;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.actor.OwnThreads;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.Rows;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apiguardian.api.API;

/** A member's access to its group's rows in the journal. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class RowStore {

  private static final int HASH_BYTES = 18;

  /** The number of keys in the first step of a read, and the factor by which steps may grow. */
  private static final int FIRST_STEP = 4;

  /** A scan starts at a prefix of its first key, which up to this many earlier keys share. */
  private static final int SCAN_MARGIN = 17;

  /**
   * What the leader has applied.
   *
   * @param needsRows whether the group should begin to use rows
   * @param budget the bytes of heap for changes that wait to be written
   * @param time the group time
   */
  public record Replica(GroupRows rows, boolean needsRows, long budget, long time) {}

  private final JournalRows journal;
  private final ActorRef<RowWriter.Message> writer;
  private final AtomicBoolean isNotified = new AtomicBoolean();
  private volatile Optional<Replica> replica = Optional.empty();

  /** Starts the writer as a child of the host, so call it while that starts. */
  public RowStore(Host<?> host) {
    this.journal = new JournalRows(host.context().getSystem(), host.group().name());
    this.writer =
        Actors.spawnWatched(
            host.context(),
            RowWriter.create(host, journal, this::takeReplica),
            "row-writer",
            OwnThreads.DISPATCHER);
  }

  /** Returns a short key of a row for any text. */
  public static String hashed(String text) {
    byte[] hash = Bytes.of(text).sha256();
    return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
  }

  /** Passes on each new state of the leader, and nothing when it steps down. */
  public void follow(Optional<Replica> next) {
    Optional<Replica> work = next.filter(it -> it.needsRows() || it.rows().usesRows());
    boolean isIdle = work.isEmpty() && replica.isEmpty();
    replica = work;
    if (!isIdle && !isNotified.getAndSet(true)) {
      writer.tell(RowWriter.Signal.CHANGED);
    }
  }

  private Optional<Replica> takeReplica() {
    isNotified.set(false);
    return replica;
  }

  /** Reads those of these keys whose values the table does not know. */
  public CompletionStage<Found> read(GroupRows rows, List<String> keys) {
    var values = new TreeMap<String, Bytes>();
    keys.stream()
        .filter(it -> rows.find(it, Evidence.NONE).isEmpty())
        .forEach(it -> values.put(it, Bytes.NONE));
    if (values.isEmpty()) {
      return completedStage(new Found(0, values));
    }
    return ask(rows, (source, reader) -> source.get(reader, List.copyOf(values.keySet())))
        .thenApply(
            found -> {
              found.forEach(it -> values.put(it.key(), new Bytes(it.value())));
              return new Found(version(rows), values);
            });
  }

  /**
   * Like {@link #read}, but stops once it has this many bytes. Each step reads as many keys as the
   * sizes so far suggest, since the journal cannot tell sizes in advance.
   */
  public CompletionStage<Found> readFirst(GroupRows rows, List<String> keys, int maxBytes) {
    return readMore(rows, keys, FIRST_STEP, maxBytes, new Found(version(rows), new TreeMap<>()));
  }

  private CompletionStage<Found> readMore(
      GroupRows rows, List<String> keys, long step, long space, Found all) {
    int count = (int) Math.min(step, keys.size());
    return read(rows, keys.subList(0, count))
        .thenCompose(
            found -> {
              all.values().putAll(found.values());
              long bytes = found.values().values().stream().mapToLong(Bytes::length).sum();
              if (count == keys.size() || bytes >= space) {
                return completedStage(all);
              }
              long fitting = Math.ceilDiv((space - bytes) * count, Math.max(1, bytes));
              long next = Math.min(fitting, (long) FIRST_STEP * count);
              return readMore(rows, keys.subList(count, keys.size()), next, space - bytes, all);
            });
  }

  /** The result of a read. An empty value stands for a row that does not exist. */
  public record Found(long version, SortedMap<String, Bytes> values) {

    /** Returns the evidence for as many of these keys as a log entry has space for. */
    public Evidence about(List<String> keys) {
      return about(keys, GroupRows.MAX_VALUE_BYTES);
    }

    /** Returns the evidence for the first of these keys, until it has this many bytes. */
    public Evidence about(List<String> keys, int maxBytes) {
      var chosen = new TreeMap<String, Bytes>();
      long bytes = 0;
      for (String key : keys) {
        Bytes value = values.get(key);
        if (value != null) {
          bytes += key.length() + value.length() + 8;
          if (bytes > maxBytes && !chosen.isEmpty()) {
            break;
          }
          chosen.put(key, value);
        }
      }
      return new Evidence(version, List.copyOf(chosen.keySet()), List.copyOf(chosen.values()));
    }
  }

  /**
   * Reads about this many keys with a prefix. They must all have one length, and end in a
   * hexadecimal digit. {@link GroupRows#update} completes the result.
   */
  public CompletionStage<Scan> scan(GroupRows rows, String prefix, String from, int limit) {
    if (!rows.hasDroppedChanges()) {
      return completedStage(new Scan(0, prefix, from, List.of(), Optional.empty()));
    }
    String after = from.substring(0, from.length() - 1);
    return ask(rows, (source, reader) -> source.scan(reader, prefix, after, limit + SCAN_MARGIN))
        .thenApply(
            page -> {
              var keys = page.rows().stream().map(Row::key).filter(it -> it.compareTo(from) >= 0);
              return new Scan(version(rows), prefix, from, keys.toList(), page.next());
            });
  }

  /** This node's replica of the journal usually has it, and it stays valid for several writes. */
  private static long version(GroupRows rows) {
    return Math.ceilDiv(rows.progress().minVersion() + rows.progress().version(), 2);
  }

  private <R> CompletionStage<R> ask(
      GroupRows rows, BiFunction<Rows, Rows.Reader, CompletionStage<R>> request) {
    var reader = new Rows.Reader(journal.id(rows.identity()), Optional.empty(), version(rows));
    return journal
        .ask(source -> request.apply(source, reader))
        .whenComplete(
            (reply, failure) -> {
              if (failure != null) {
                writer.tell(RowWriter.Signal.READ_FAILED);
              }
            });
  }
}
