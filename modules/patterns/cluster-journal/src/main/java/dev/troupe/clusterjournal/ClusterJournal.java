package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.clusterjournal.protocol.ChunkedValue;
import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.DeleteEvents;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.runtime.ChunkClient;
import dev.troupe.clusterjournal.runtime.ClusterLeadership;
import dev.troupe.clusterjournal.runtime.ClusterRows;
import dev.troupe.clusterjournal.runtime.EncodedWrite;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.pekko.JournalPlugin;
import dev.troupe.journal.rows.Leadership;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.rows.Rows;
import dev.troupe.journal.rows.WithRows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The journal plugin {@code troupe.cluster-journal}. It serializes events and sends them to the
 * group of their persistence id.
 */
@Rows.ProvidedBy(ClusterRows.class)
@Leadership.ProvidedBy(ClusterLeadership.class)
public final class ClusterJournal extends JournalPlugin {

  private static final int MAX_ID_LENGTH = 512;

  private final JournalRuntime groups = JournalRuntime.in(Adapter.toTyped(context().system()));
  private final int maxBytes = groups.maxBytes();
  private final ChunkClient chunks = new ChunkClient(groups);
  private final boolean isReadOnly;

  /** Creates a journal that can write. */
  public ClusterJournal() {
    this(ConfigFactory.empty());
  }

  /** Called by Pekko with the plugin's section. */
  public ClusterJournal(Config config) {
    this.isReadOnly = ReadOnly.isSet(config);
  }

  @Override
  public void preStart() {
    groups.claims().register(self());
  }

  @Override
  public void postStop() {
    groups.claims().unregister(self());
  }

  @Override
  protected boolean intercepts(Object message, boolean isRecovery) {
    return groups.intercepts(message, isRecovery, self(), sender());
  }

  /** An accepted write, and its index in the batch. */
  private record Accepted(int index, EncodedWrite write) {}

  @Override
  protected CompletionStage<Iterable<Optional<Exception>>> write(Iterable<AtomicWrite> writes) {
    if (isReadOnly) {
      return ReadOnly.failure();
    }
    List<Optional<Exception>> results = new ArrayList<>();
    var accepted = new LinkedHashMap<String, List<Accepted>>();
    for (AtomicWrite write : writes) {
      try {
        var encoded = new Accepted(results.size(), encode(write));
        accepted.computeIfAbsent(write.persistenceId(), id -> new ArrayList<>()).add(encoded);
        results.add(Optional.empty());
      } catch (Exception rejected) {
        results.add(Optional.of(rejected));
      }
    }
    return Stages.all(accepted.keySet(), id -> write(id, accepted.get(id), results))
        .thenApply(all -> results);
  }

  /** Throws if the write has to be rejected. */
  private EncodedWrite encode(AtomicWrite write) {
    String id = write.persistenceId();
    if (id.length() > MAX_ID_LENGTH) {
      throw new IllegalArgumentException(tooLong(id));
    }
    var events = new ArrayList<Event>();
    var rows = new ArrayList<RowChanges>();
    long now = groups.now();
    for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
      if (event.payload() instanceof WithRows it) {
        rows.add(it.changes());
        event = event.withPayload(it.event());
      }
      // Persistent actors leave the timestamp at 0; a migration passes the original one.
      byte[] encoded = codec.encode(event.timestamp() == 0 ? event.withTimestamp(now) : event);
      var tags = EventCodec.tags(id, event.sequenceNr(), encoded);
      events.add(new Event(event.sequenceNr(), tags, encoded));
    }
    return EncodedWrite.of(id, events, rows, groups, chunks);
  }

  @API(status = API.Status.INTERNAL)
  public static String tooLong(String id) {
    return "the persistence id has %d characters: use at most %d"
        .formatted(id.length(), MAX_ID_LENGTH);
  }

  private CompletionStage<Void> write(
      String id, List<Accepted> writes, List<Optional<Exception>> results) {
    long last = writes.getLast().write().events().getLast().number();
    LongFunction<CompletionStage<Void>> send =
        writer ->
            Stages.inTurn(writes, write -> upload(writer, write, results))
                .thenCompose(done -> append(id, writer, pack(writes, results)));
    return groups
        .claims()
        .find(id, requester)
        .map(claim -> claim.write(last, send))
        .orElseGet(() -> send.apply(Journal.NO_WRITER));
  }

  /** Sends the chunks of large events. Rejects their write if the group cannot store chunks. */
  private CompletionStage<Void> upload(
      long writer, Accepted write, List<Optional<Exception>> results) {
    return Stages.inTurn(
        write.write().uploads(),
        it -> chunks.write(it, writer).exceptionally(failure -> reject(write, failure, results)));
  }

  private static Void reject(Accepted write, Throwable failure, List<Optional<Exception>> results) {
    if (!Failures.isOlderBuild(failure)) {
      throw new CompletionException(Failures.cause(failure));
    }
    results.set(write.index(), Optional.of((Exception) Failures.cause(failure)));
    return null;
  }

  /** Packs the writes that were not rejected into as few commands as possible. */
  private List<List<EncodedWrite>> pack(List<Accepted> writes, List<Optional<Exception>> results) {
    var commands = new ArrayList<List<EncodedWrite>>();
    long bytes = 0;
    for (Accepted accepted : writes) {
      if (!accepted.write().uploads().isEmpty() && results.get(accepted.index()).isPresent()) {
        continue;
      }
      long size = accepted.write().bytes();
      if (commands.isEmpty() || bytes + size > maxBytes) {
        commands.add(new ArrayList<>());
        bytes = 0;
      }
      commands.getLast().add(accepted.write());
      bytes += size;
    }
    return commands;
  }

  /** Sends the commands one after the other. */
  private CompletionStage<Void> append(String id, long writer, List<List<EncodedWrite>> commands) {
    return Stages.inTurn(
        commands, writes -> groups.write(id, EncodedWrite.command(id, writer, writes)));
  }

  @Override
  protected CompletionStage<Void> delete(String id, long upTo) {
    if (isReadOnly) {
      return ReadOnly.failure();
    }
    return groups
        .claims()
        .find(id, requester)
        .map(claim -> claim.deleteEvents(upTo, deletion -> groups.write(id, deletion)))
        .orElseGet(() -> deleteUnclaimed(id, upTo))
        .thenApply(done -> null);
  }

  /** Bounds the deletion as {@code ActorClaim.deleteEvents} does. */
  private CompletionStage<Object> deleteUnclaimed(String id, long upTo) {
    return groups
        .highest(id)
        .thenApply(highest -> new DeleteEvents(id, Journal.NO_WRITER, Math.min(upTo, highest)))
        .thenCompose(deletion -> groups.write(id, deletion));
  }

  @Override
  protected CompletionStage<Long> highest(String id) {
    return isReadOnly
        ? groups.highest(id)
        : groups.claims().beforeEvents(id, requester).thenApply(Journal.Claimed::highest);
  }

  @Override
  protected CompletionStage<Void> replay(
      String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
    if (from > to || max <= 0) {
      return completedStage(null);
    }
    var query = new ReadEvents(id, from, to);
    return (isReadOnly
            ? groups.read(id, query, Page.class)
            : groups.readClaimed(id, query, Page.class))
        .thenCompose(
            page -> {
              List<Event> events = page.events();
              int count = (int) Math.min(events.size(), max);
              var delivered = deliver(id, events.subList(0, count), replay);
              return page.isLast()
                  ? delivered
                  : delivered.thenCompose(
                      done -> replay(id, events.getLast().number() + 1, to, max - count, replay));
            });
  }

  private CompletionStage<Void> deliver(
      String id, List<Event> events, Consumer<PersistentRepr> replay) {
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      if (ChunkedValue.of(event.bytes()).isPresent()) {
        List<Event> rest = events.subList(i + 1, events.size());
        return load(id, event).thenAccept(replay).thenCompose(done -> deliver(id, rest, replay));
      }
      replay.accept(codec.decode(id, event.number(), event.bytes()));
    }
    return completedStage(null);
  }

  private CompletionStage<PersistentRepr> load(String id, Event event) {
    long number = event.number();
    return chunks
        .resolve(Owner.event(id, number), event.bytes())
        .thenApply(
            value -> {
              if (value.isEmpty()) {
                throw new IllegalStateException(
                    "event %d of %s was deleted during its replay: recover again"
                        .formatted(number, id));
              }
              return codec.decode(id, number, value.get());
            });
  }
}
