package dev.troupe.journal.query;

import dev.troupe.journal.JournalReader.Event;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Implements Pekko's queries on top of the few reads that differ between journals. Those reads
 * return events with their adapters applied. A live read continues with future events.
 */
@API(status = API.Status.INTERNAL)
public abstract class AbstractReadJournal implements Queries {

  private final Persistence persistence;

  protected AbstractReadJournal(Persistence persistence) {
    this.persistence = persistence;
  }

  protected abstract Source<String, NotUsed> ids(boolean live);

  protected abstract Source<PersistentRepr, NotUsed> byId(
      String id, long from, long to, boolean live);

  protected abstract Source<Event, NotUsed> byTag(String tag, Offset offset, boolean live);

  protected abstract Source<Event, NotUsed> bySlices(
      String entityType, int min, int max, Offset offset, boolean live);

  protected abstract CompletionStage<Optional<Event>> event(String id, long sequenceNr);

  /** Returns the highest sequence number ever written, or 0 for an unknown id. */
  protected abstract CompletionStage<Long> highest(String id);

  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return ids(false);
  }

  /**
   * Lets the journal measure a consumer that no node runs. It stores the description with each
   * later offset that this node reports.
   */
  @API(status = API.Status.INTERNAL)
  public void describe(String consumer, ConsumerDescription description) {
    // Only the cluster journal measures its consumers.
  }

  /** Returns the ids of one entity type. A journal may select them where they are stored. */
  @API(status = API.Status.INTERNAL)
  public Source<String, NotUsed> currentIdsOfType(String entityType) {
    return ids(false).filter(it -> JournalStreams.entityType(it).equals(entityType));
  }

  /** Returns a page of ids in lexicographic order. Each page scans all ids. */
  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return JournalStreams.page(ids(false), afterId, limit);
  }

  @Override
  public Source<String, NotUsed> persistenceIds() {
    return ids(true);
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String persistenceId, long from, long to) {
    return byId(persistenceId, from, to, false).map(it -> envelope(it, it.sequenceNr()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(
      String persistenceId, long from, long to) {
    return byId(persistenceId, from, to, true).map(it -> envelope(it, it.sequenceNr()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return byTag(tag, offset, false).map(it -> envelope(it.readable().event(), it.offset()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return byTag(tag, offset, true).map(it -> envelope(it.readable().event(), it.offset()));
  }

  /** Reads by tag, and emits an {@code EventCodec.Unreadable} where the other queries fail. */
  @API(status = API.Status.INTERNAL)
  public Source<EventEnvelope, NotUsed> eventsOfAnyBuild(String tag, Offset offset, boolean live) {
    return byTag(tag, offset, live).map(it -> envelope(it.event(), it.offset()));
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(entityType, minSlice, maxSlice, offset, false).map(it -> typed(it.readable()));
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return bySlices(entityType, minSlice, maxSlice, offset, true).map(it -> typed(it.readable()));
  }

  @Override
  public CompletionStage<Optional<Long>> currentLastSequenceNumberByPersistenceId(
      String persistenceId) {
    return highest(persistenceId)
        .thenApply(highest -> highest == 0 ? Optional.empty() : Optional.of(highest));
  }

  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return event(persistenceId, sequenceNr)
        .thenApply(found -> found.map(it -> Instant.ofEpochMilli(it.event().timestamp())));
  }

  /** Loads one event. Fails with {@link NoSuchElementException} if it does not exist. */
  @Override
  public <E>
      CompletionStage<org.apache.pekko.persistence.query.typed.EventEnvelope<E>> loadEnvelope(
          String persistenceId, long sequenceNr) {
    return event(persistenceId, sequenceNr)
        .thenApply(found -> typed(found.orElseThrow(() -> missing(persistenceId, sequenceNr))));
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int ranges) {
    return persistence.getSliceRanges(ranges);
  }

  private static NoSuchElementException missing(String id, long sequenceNr) {
    return new NoSuchElementException("there is no event %d of %s".formatted(sequenceNr, id));
  }

  private static EventEnvelope envelope(PersistentRepr event, long offset) {
    return new EventEnvelope(
        Offset.sequence(offset),
        event.persistenceId(),
        event.sequenceNr(),
        event.payload(),
        event.timestamp(),
        event.metadata());
  }

  @SuppressWarnings("unchecked") // the caller knows the event type
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> typed(Event found) {
    PersistentRepr event = found.event();
    return new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
        Offset.sequence(found.offset()),
        event.persistenceId(),
        event.sequenceNr(),
        scala.Option.apply((E) event.payload()),
        event.timestamp(),
        event.metadata(),
        JournalStreams.entityType(event.persistenceId()),
        sliceForPersistenceId(event.persistenceId()));
  }
}
