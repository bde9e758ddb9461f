package dev.troupe.journal.query;

import dev.troupe.journal.JournalReader;
import dev.troupe.journal.JournalReader.Event;
import dev.troupe.journal.store.Selection;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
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
 *
 * <p>That check is probabilistic: a foreign offset passes with a chance of about the number of
 * bytes logged divided by 3 × 10¹².
 */
public final class LogReadJournal extends AbstractReadJournal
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
    super(persistence);
    this.journal = journal;
    this.streams = new JournalStreams(journal);
    this.persistence = persistence;
  }

  @Override
  protected Source<String, NotUsed> ids(boolean live) {
    return streams.ids(live);
  }

  @Override
  protected Source<PersistentRepr, NotUsed> byId(String id, long from, long to, boolean live) {
    return live ? streams.of(id, from, to) : streams.currentOf(id, from, to);
  }

  @Override
  protected Source<Event, NotUsed> byTag(String tag, Offset offset, boolean live) {
    return streams.select(Selection.tagged(tag), offset, live);
  }

  @Override
  protected Source<Event, NotUsed> bySlices(
      String entityType, int min, int max, Offset offset, boolean live) {
    return streams.select(streams.slices(persistence, entityType, min, max), offset, live);
  }

  @Override
  protected CompletionStage<Long> highest(String id) {
    return journal.highest(id);
  }

  @Override
  protected CompletionStage<Optional<Event>> event(String id, long sequenceNr) {
    return journal
        .events(id, sequenceNr, sequenceNr, 1)
        .thenCombine(
            journal.offsetOf(id, sequenceNr),
            (found, offset) ->
                offset.flatMap(
                    at -> found.events().stream().findFirst().map(it -> new Event(at, it))));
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
}
