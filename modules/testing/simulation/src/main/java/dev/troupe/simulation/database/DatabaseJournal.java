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

  private record Insert(long sequenceNr, Set<String> tags, byte[] event) {}

  private record Inserts(String persistenceId, List<Insert> events) {}

  private final Serialization serialization = SerializationExtension.get(context().system());
  private final SimulatedDatabase database = DatabaseSetup.of(context().system());
  private final Table events = database.events();

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    List<Inserts> inserts = new ArrayList<>();
    List<Optional<Exception>> results = new ArrayList<>();
    for (AtomicWrite write : writes) {
      try {
        inserts.add(inserts(write));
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

  private Inserts inserts(AtomicWrite write) {
    List<Insert> inserts = new ArrayList<>();
    for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
      inserts.add(insert(event.withTimestamp(database.wallMillis())));
    }
    return new Inserts(write.persistenceId(), inserts);
  }

  private Insert insert(PersistentRepr event) {
    return event.payload() instanceof Tagged tagged
        ? insert(
            event.withPayload(tagged.payload()),
            new TreeSet<>(CollectionConverters.asJava(tagged.tags())))
        : insert(event, Set.of());
  }

  private Insert insert(PersistentRepr event, Set<String> tags) {
    return new Insert(event.sequenceNr(), tags, serialization.serialize(event).get());
  }

  /** Inserts all events in one transaction. */
  private void insertAll(List<Inserts> all) {
    all.forEach(it -> events.check(it.persistenceId(), it.events().getFirst().sequenceNr()));
    for (Inserts inserts : all) {
      for (Insert insert : inserts.events()) {
        events.insert(inserts.persistenceId(), insert.sequenceNr(), insert.tags(), insert.event());
      }
    }
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
    return database.ask(
        "delete events",
        () -> {
          events.delete(persistenceId, to);
          return null;
        });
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
