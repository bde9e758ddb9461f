package dev.troupe.transactions.offsets;

import static dev.troupe.transactions.offsets.ReadJournals.EMBEDDED;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.journal.query.AbstractReadJournal;
import dev.troupe.journal.query.ConsumerOffsets;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * The journal that one outbox or view reads. Thread-safe.
 *
 * <p>Actors may choose the embedded journal although the default is another, and low-level readers
 * have always found their events there without a setting. So such a reader changes to the embedded
 * journal if only that one has its events.
 */
@API(status = API.Status.INTERNAL)
public final class JournalChoice {

  /** Selects a reader's events from the first one on. Only their existence matters. */
  @FunctionalInterface
  public interface Query {
    Source<EventEnvelope, NotUsed> events(ReadJournal journal, boolean isLive);

    /** Includes events that this build cannot read, which the reader may have passed long ago. */
    static Query tagged(String tag) {
      Offset start = Offset.noOffset();
      return (journal, isLive) -> {
        if (journal instanceof AbstractReadJournal own) {
          return own.eventsOfAnyBuild(tag, start, isLive);
        }
        return isLive
            ? ((EventsByTagQuery) journal).eventsByTag(tag, start)
            : ((CurrentEventsByTagQuery) journal).currentEventsByTag(tag, start);
      };
    }
  }

  private final ActorSystem<?> system;
  private final String preferred;
  private final Query query;

  /** Empty if the preferred journal is the only choice. */
  private final Optional<Materializer> searcher;

  private volatile boolean hasChanged;

  /**
   * @param mayChange whether the reader is a low-level one, and no setting names its journal
   */
  public JournalChoice(ActorSystem<?> system, String preferred, boolean mayChange, Query query) {
    this.system = system;
    this.preferred = preferred;
    this.query = query;
    // Plugins are resolved here, because their first use waits for an actor.
    this.searcher =
        mayChange && !preferred.equals(EMBEDDED)
            ? Optional.of(SystemMaterializer.get(system).materializer())
            : Optional.empty();
    searcher.ifPresent(any -> journal(EMBEDDED));
  }

  /** Returns the journal that was chosen by the latest {@link #update}. */
  public ReadJournal journal() {
    return journal(hasChanged ? EMBEDDED : preferred);
  }

  private ReadJournal journal(String plugin) {
    return PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, plugin);
  }

  /** Looks for the events. It must precede the first use of a stored offset. */
  public CompletionStage<Done> update() {
    if (searcher.isEmpty() || hasChanged) {
      return completedStage(Done.getInstance());
    }
    return hasEvents(EMBEDDED)
        .thenCompose(found -> found ? hasEvents(preferred) : completedStage(true))
        .thenApply(
            stays -> {
              if (!stays) {
                hasChanged = true;
              }
              return Done.getInstance();
            });
  }

  private CompletionStage<Boolean> hasEvents(String plugin) {
    return query
        .events(journal(plugin), false)
        .runWith(Sink.headOption(), searcher.orElseThrow())
        .thenApply(Optional::isPresent);
  }

  /**
   * Reads from the chosen journal. A live stream follows a change of the choice.
   *
   * @param consumer the name under which the reader has registered with the journal
   * @param from returns the stream of a read journal, given its plugin id
   */
  public Source<EventEnvelope, NotUsed> read(
      String consumer, boolean isLive, Function<String, Source<EventEnvelope, NotUsed>> from) {
    if (searcher.isEmpty()) {
      return from.apply(preferred);
    }
    Source<EventEnvelope, ?> first =
        Source.lazyCompletionStage(this::update)
            .flatMapConcat(
                done -> {
                  if (hasChanged) {
                    return Source.empty(EventEnvelope.class);
                  }
                  return isLive ? untilChanged(from.apply(preferred)) : from.apply(preferred);
                });
    Source<EventEnvelope, ?> second =
        Source.lazySource(
            () -> {
              if (!hasChanged) {
                return Source.empty(EventEnvelope.class);
              }
              if (isLive && journal(preferred) instanceof ConsumerOffsets left) {
                left.forget(consumer); // If this fails, the next stream repeats it.
              }
              return from.apply(EMBEDDED);
            });
    return first.concatLazy(second).mapMaterializedValue(any -> NotUsed.getInstance());
  }

  private Source<EventEnvelope, NotUsed> untilChanged(Source<EventEnvelope, NotUsed> events) {
    Optional<EventEnvelope> end = Optional.empty();
    Source<Optional<EventEnvelope>, NotUsed> change =
        query
            .events(journal(EMBEDDED), true)
            .take(1)
            .mapAsync(1, first -> update())
            .filter(done -> hasChanged)
            .map(done -> end);
    return events
        .map(Optional::of)
        .concatLazy(Source.single(end))
        .merge(change)
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow);
  }
}
