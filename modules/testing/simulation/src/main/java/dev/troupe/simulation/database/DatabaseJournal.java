package dev.troupe.simulation.database;

import dev.troupe.simulation.database.Table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apiguardian.api.API;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** The journal plugin of the simulated database. */
@API(status = API.Status.INTERNAL)
public final class DatabaseJournal extends AsyncWriteJournal {

  private record Insert(String id, long sequenceNr, Set<String> tags, byte[] event) {}

  private final Serialization serialization = SerializationExtension.get(context().system());
  private final SimulatedDatabase database = DatabaseSetup.of(context().system());
  private final Table events = database.events();

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    List<Insert> inserts = new ArrayList<>();
    List<Optional<Exception>> results = new ArrayList<>();
    for (AtomicWrite write : writes) {
      try {
        inserts.addAll(
            CollectionConverters.asJava(write.payload()).stream().map(this::insert).toList());
        results.add(Optional.empty());
      } catch (Exception notSerializable) {
        results.add(Optional.of(notSerializable));
      }
    }
    database.writtenBy(serialization);
    return database.ask(
        "insert events",
        () -> {
          insertAll(inserts);
          return results;
        });
  }

  private Insert insert(PersistentRepr event) {
    Set<String> tags = new TreeSet<>();
    PersistentRepr stored = event.withTimestamp(database.wallMillis());
    if (event.payload() instanceof Tagged tagged) {
      tags.addAll(CollectionConverters.asJava(tagged.tags()));
      stored = stored.withPayload(tagged.payload());
    }
    byte[] bytes = serialization.serialize(stored).get();
    return new Insert(event.persistenceId(), event.sequenceNr(), tags, bytes);
  }

  /** Inserts all events in one transaction. */
  private void insertAll(List<Insert> all) {
    all.forEach(it -> events.check(it.id(), it.sequenceNr()));
    all.forEach(it -> events.insert(it.id(), it.sequenceNr(), it.tags(), it.event()));
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
    return database.update("delete events", () -> events.delete(persistenceId, to));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
    return database
        .ask(
            "select events",
            () -> events.rows(persistenceId, from, to).stream().limit(max).toList())
        .map(
            found -> {
              for (Row event : found) {
                replay.accept(serialization.deserialize(event.bytes(), PersistentRepr.class).get());
              }
              return null;
            },
            context().dispatcher());
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    return database.ask("select highest", () -> events.highest(persistenceId));
  }
}
