package dev.troupe.transactions.cqrs;

import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Source;

/** Selects the events of a view. The result of {@code toString} is stored in the database. */
public sealed interface Events {

  /** Selects the events with this tag, from all actors. */
  static Events tagged(String tag) {
    return new Tagged(tag);
  }

  /**
   * Selects all events of one actor. The offset of each envelope is its sequence number, whatever
   * the journal uses.
   */
  static Events of(PersistenceId actor) {
    return new OfOne(actor.id());
  }

  /** Returns the events after this offset that are stored now. */
  Source<EventEnvelope, NotUsed> current(ReadJournal journal, Offset after);

  /** Returns the events after this offset, including future ones. */
  Source<EventEnvelope, NotUsed> live(ReadJournal journal, Offset after);

  private static <Q> Q require(ReadJournal journal, Class<Q> query) {
    if (!query.isInstance(journal)) {
      throw new IllegalStateException(
          "%s has no %s: name another journal (troupe.cqrs.read-journal)"
              .formatted(journal.getClass().getName(), query.getSimpleName()));
    }
    return query.cast(journal);
  }

  /** See {@link Events#tagged}. */
  record Tagged(String tag) implements Events {
    @Override
    public String toString() {
      return "tag " + tag;
    }

    @Override
    public Source<EventEnvelope, NotUsed> current(ReadJournal journal, Offset after) {
      return require(journal, CurrentEventsByTagQuery.class).currentEventsByTag(tag, after);
    }

    @Override
    public Source<EventEnvelope, NotUsed> live(ReadJournal journal, Offset after) {
      return require(journal, EventsByTagQuery.class).eventsByTag(tag, after);
    }
  }

  /** See {@link Events#of}. */
  record OfOne(String actor) implements Events {
    @Override
    public String toString() {
      return "actor " + actor;
    }

    @Override
    public Source<EventEnvelope, NotUsed> current(ReadJournal journal, Offset after) {
      return require(journal, CurrentEventsByPersistenceIdQuery.class)
          .currentEventsByPersistenceId(actor, next(after), Long.MAX_VALUE)
          .map(OfOne::numbered);
    }

    @Override
    public Source<EventEnvelope, NotUsed> live(ReadJournal journal, Offset after) {
      return require(journal, EventsByPersistenceIdQuery.class)
          .eventsByPersistenceId(actor, next(after), Long.MAX_VALUE)
          .map(OfOne::numbered);
    }

    /**
     * The query resumes by sequence number, but journals use other offsets, such as a global one.
     */
    private static EventEnvelope numbered(EventEnvelope it) {
      return new EventEnvelope(
          Offset.sequence(it.sequenceNr()),
          it.persistenceId(),
          it.sequenceNr(),
          it.event(),
          it.timestamp(),
          it.eventMetadata());
    }

    private static long next(Offset after) {
      return after instanceof Sequence sequence ? sequence.value() + 1 : 1;
    }
  }
}
