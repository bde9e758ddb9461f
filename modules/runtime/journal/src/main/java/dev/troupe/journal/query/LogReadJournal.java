package dev.troupe.journal.query;

import dev.troupe.journal.JournalReader;
import dev.troupe.journal.store.Selection;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentLastSequenceNumberByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.PersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.query.typed.javadsl.CurrentEventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventTimestampQuery;
import org.apache.pekko.persistence.query.typed.javadsl.EventsBySliceQuery;
import org.apache.pekko.persistence.query.typed.javadsl.LoadEventQuery;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Queries the embedded journal while actors write to it. Events are emitted in write order; a live
 * query emits new events once they are committed.
 *
 * <p>Queries by tag and slice use {@link Sequence} offsets, which ascend with gaps and stay valid
 * across restarts and cleaning. An offset that this journal has not issued, such as one issued
 * after the backup that was since restored, fails the query with {@link IllegalArgumentException}.
 */
public final class LogReadJournal
    implements Queries,
        ConsumerOffsets,
        ReadJournal,
        PersistenceIdsQuery,
        CurrentPersistenceIdsQuery,
        EventsByPersistenceIdQuery,
        CurrentEventsByPersistenceIdQuery,
        CurrentLastSequenceNumberByPersistenceIdQuery,
        EventsByTagQuery,
        CurrentEventsByTagQuery,
        EventsBySliceQuery,
        CurrentEventsBySliceQuery,
        EventTimestampQuery,
        LoadEventQuery {

  /** The id of the read journal of {@code troupe.journal}. */
  public static final String IDENTIFIER = "troupe.read-journal";

  private final JournalReader journal;
  private final JournalStreams streams;
  private final Persistence persistence;

  LogReadJournal(JournalReader journal, Persistence persistence) {
    this.journal = journal;
    this.streams = new JournalStreams(journal);
    this.persistence = persistence;
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds() {
    return streams.currentIds();
  }

  @Override
  public Source<String, NotUsed> persistenceIds() {
    return streams.ids();
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByPersistenceId(
      String persistenceId, long from, long to) {
    return streams.currentOf(persistenceId, from, to).map(it -> envelope(it, it.sequenceNr()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByPersistenceId(
      String persistenceId, long from, long to) {
    return streams.of(persistenceId, from, to).map(it -> envelope(it, it.sequenceNr()));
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

  @Override
  public CompletionStage<Optional<Long>> currentLastSequenceNumberByPersistenceId(
      String persistenceId) {
    return journal
        .highest(persistenceId)
        .thenApply(highest -> highest == 0 ? Optional.empty() : Optional.of(highest));
  }

  @Override
  public Source<EventEnvelope, NotUsed> currentEventsByTag(String tag, Offset offset) {
    return streams
        .current(Selection.tagged(tag), offset)
        .map(it -> envelope(it.event(), it.offset()));
  }

  @Override
  public Source<EventEnvelope, NotUsed> eventsByTag(String tag, Offset offset) {
    return streams.live(Selection.tagged(tag), offset).map(it -> envelope(it.event(), it.offset()));
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed>
          currentEventsBySlices(String entityType, int minSlice, int maxSlice, Offset offset) {
    return streams
        .current(streams.slices(persistence, entityType, minSlice, maxSlice), offset)
        .map(this::typed);
  }

  @Override
  public <E>
      Source<org.apache.pekko.persistence.query.typed.EventEnvelope<E>, NotUsed> eventsBySlices(
          String entityType, int minSlice, int maxSlice, Offset offset) {
    return streams
        .live(streams.slices(persistence, entityType, minSlice, maxSlice), offset)
        .map(this::typed);
  }

  @SuppressWarnings("unchecked") // the caller knows the event type
  private <E> org.apache.pekko.persistence.query.typed.EventEnvelope<E> typed(
      JournalReader.Event found) {
    PersistentRepr event = found.event();
    return new org.apache.pekko.persistence.query.typed.EventEnvelope<>(
        Offset.sequence(found.offset()),
        event.persistenceId(),
        event.sequenceNr(),
        scala.Option.apply((E) event.payload()),
        event.timestamp(),
        event.metadata(),
        JournalStreams.entityType(event.persistenceId()),
        persistence.sliceForPersistenceId(event.persistenceId()));
  }

  /**
   * Records that a consumer has processed all events up to this offset of a tag or slice query.
   * Later events are kept for it even if their actors delete them. Call this with {@link
   * Offset#noOffset()} before the first event, and then as often as convenient.
   *
   * @param consumer a name of your choice
   * @return fails with {@link dev.troupe.journal.store.ConsumerCutOffException} if the consumer
   *     fell more than {@code troupe.journal.consumer-lag} behind, and with {@link
   *     IllegalArgumentException} if this journal has not issued the offset
   */
  public CompletionStage<Done> seen(String consumer, Offset offset) {
    return journal.seen(consumer, JournalStreams.position(offset));
  }

  /**
   * Returns an offset that no current event follows. A consumer of a rare tag can pass it to {@link
   * #seen} once it has processed its events up to there, so that other events are not kept for it.
   */
  public CompletionStage<Offset> newest() {
    return journal.newest().thenApply(Offset::sequence);
  }

  /** Unregisters a consumer that was removed, or that starts over. */
  public CompletionStage<Done> forget(String consumer) {
    return journal.forget(consumer);
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int ranges) {
    return persistence.getSliceRanges(ranges);
  }

  @Override
  public CompletionStage<Optional<Instant>> timestampOf(String persistenceId, long sequenceNr) {
    return event(persistenceId, sequenceNr)
        .thenApply(found -> found.map(event -> Instant.ofEpochMilli(event.timestamp())));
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
                    new JournalReader.Event(
                        sequenceNr,
                        found.orElseThrow(
                            () ->
                                new NoSuchElementException(
                                    "there is no event %d of %s"
                                        .formatted(sequenceNr, persistenceId))))));
  }

  private CompletionStage<Optional<PersistentRepr>> event(String persistenceId, long sequenceNr) {
    return journal
        .events(persistenceId, sequenceNr, sequenceNr, 1)
        .thenApply(found -> found.events().stream().findFirst());
  }
}
