package dev.troupe.simulation.database;

import dev.troupe.journal.query.Queries;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;
import scala.jdk.javaapi.CollectionConverters;

/** Pekko's queries for the events in the database. */
@API(status = API.Status.INTERNAL)
public final class DatabaseQueries implements Queries {

  private final Rows rows;
  private final EventAdapters adapters;

  DatabaseQueries(Rows rows, EventAdapters adapters) {
    this.rows = rows;
    this.adapters = adapters;
  }

  @Override
  public Source<String, NotUsed> persistenceIds() {
    return rows.ids(true);
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return rows.ids(false);
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(String id, long from, long to) {
    return adapted(rows.of(id, from, to, true)).map(it -> plain(it, it.content().sequenceNr()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String id, long from, long to) {
    return adapted(rows.of(id, from, to, false)).map(it -> plain(it, it.content().sequenceNr()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return adapted(rows.all(Rows.tagged(tag), offset, true)).map(it -> plain(it, it.position()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return adapted(rows.all(Rows.tagged(tag), offset, false)).map(it -> plain(it, it.position()));
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return adapted(rows.all(rows.slices(entityType, minSlice, maxSlice), offset, true))
        .map(this::typed);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return adapted(rows.all(rows.slices(entityType, minSlice, maxSlice), offset, false))
        .map(this::typed);
  }

  private Source<Rows.Read, NotUsed> adapted(Source<Rows.Read, NotUsed> events) {
    return events.mapConcat(this::adapt);
  }

  private List<Rows.Read> adapt(Rows.Read read) {
    PersistentRepr event = read.content();
    var adapted =
        adapters.get(event.payload().getClass()).fromJournal(event.payload(), event.manifest());
    return CollectionConverters.asJava(adapted.events()).stream()
        .map(payload -> new Rows.Read(read.position(), event.withPayload(payload)))
        .toList();
  }

  private static EventEnvelope plain(Rows.Read read, long offset) {
    PersistentRepr event = read.content();
    return new EventEnvelope(
        Offset.sequence(offset),
        event.persistenceId(),
        event.sequenceNr(),
        event.payload(),
        event.timestamp(),
        event.metadata());
  }

  @SuppressWarnings("unchecked") // the caller knows the event type
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> typed(Rows.Read read) {
    PersistentRepr event = read.content();
    return new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
        Offset.sequence(read.position()),
        event.persistenceId(),
        event.sequenceNr(),
        scala.Option.apply((E) event.payload()),
        event.timestamp(),
        event.metadata(),
        Rows.entityType(event.persistenceId()),
        sliceForPersistenceId(event.persistenceId()));
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return rows.persistence().sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int ranges) {
    return rows.persistence().getSliceRanges(ranges);
  }

  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return event(persistenceId, sequenceNr)
        .thenApply(found -> found.map(it -> Instant.ofEpochMilli(it.content().timestamp())));
  }

  @Override
  public CompletionStage<Optional<Long>> currentLastSequenceNumberByPersistenceId(
      String persistenceId) {
    return rows.highest(persistenceId)
        .thenApply(highest -> highest == 0 ? Optional.empty() : Optional.of(highest));
  }

  /** Fails with {@link NoSuchElementException} when there is no such event. */
  @Override
  public <E>
      CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> loadEnvelope(
          String persistenceId, long sequenceNr) {
    return event(persistenceId, sequenceNr)
        .thenApply(
            found ->
                typed(
                    found.orElseThrow(
                        () ->
                            new NoSuchElementException(
                                "there is no event %d of %s"
                                    .formatted(sequenceNr, persistenceId)))));
  }

  private CompletionStage<Optional<Rows.Read>> event(String id, long sequenceNr) {
    return rows.one(id, sequenceNr)
        .thenApply(found -> found.flatMap(row -> adapt(row).stream().findFirst()));
  }
}
