package dev.troupe.transactions.offsets;

import static dev.troupe.transactions.offsets.ReadJournals.EMBEDDED;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.extension.Troupe;
import dev.troupe.journal.query.AbstractReadJournal;
import dev.troupe.journal.query.ConsumerOffsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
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
 * have always found their events there without a setting. So such a reader takes the embedded
 * journal if that has its events, and otherwise the default one. While neither has any, the choice
 * is open: the reader is a consumer of both, and gives neither a stored offset.
 */
@API(status = API.Status.INTERNAL)
public final class JournalChoice {

  private static final CompletionStage<Done> DONE = completedStage(Done.getInstance());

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
  private final String reader;
  private final Query query;

  /** Empty if there has never been a choice. */
  private final Optional<Materializer> searcher;

  /** Null while the choice is open. */
  private final AtomicReference<String> chosen = new AtomicReference<>();

  /**
   * @param reader its description in the log
   * @param isOpen whether the reader is a low-level one, and no setting names its journal
   */
  public JournalChoice(
      ActorSystem<?> system, String preferred, String reader, boolean isOpen, Query query) {
    this.system = system;
    this.preferred = preferred;
    this.reader = reader;
    this.query = query;
    if (isOpen && !preferred.equals(EMBEDDED)) {
      // These are resolved here, because their first use waits for an actor.
      searcher = Optional.of(SystemMaterializer.get(system).materializer());
      journals();
    } else {
      searcher = Optional.empty();
      chosen.set(preferred);
    }
  }

  /** Returns the chosen journal, or both while the choice is open. */
  public List<ReadJournal> journals() {
    String plugin = chosen.get();
    return plugin == null
        ? List.of(journal(EMBEDDED), journal(preferred))
        : List.of(journal(plugin));
  }

  /** Returns those of {@link #journals} that have this type. */
  public <T> List<T> journals(Class<T> type) {
    return journals().stream().filter(type::isInstance).map(type::cast).toList();
  }

  private ReadJournal journal(String plugin) {
    return PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, plugin);
  }

  /** Passes a consumer's offset to each journal that it may belong to. */
  public CompletionStage<Done> release(
      Offset offset, Function<ConsumerOffsets, CompletionStage<Done>> release) {
    Function<String, CompletionStage<Done>> in =
        plugin -> journal(plugin) instanceof ConsumerOffsets it ? release.apply(it) : DONE;
    if (chosen.get() != null) {
      return in.apply(chosen.get());
    }
    // The embedded journal comes first, so that an outage of the other cannot cost it an event.
    boolean isStart = offset.equals(Offset.noOffset());
    return (isStart ? in.apply(EMBEDDED) : DONE)
        .thenCompose(done -> search())
        .thenCompose(
            found ->
                found.or(() -> Optional.of(preferred).filter(any -> isStart)).map(in).orElse(DONE));
  }

  private CompletionStage<Optional<String>> search() {
    return chooseIfItHasEvents(EMBEDDED)
        .thenCompose(done -> chooseIfItHasEvents(preferred))
        .thenApply(done -> Optional.ofNullable(chosen.get()));
  }

  private CompletionStage<Done> chooseIfItHasEvents(String plugin) {
    if (chosen.get() != null) {
      return DONE;
    }
    return query
        .events(journal(plugin), false)
        .take(1)
        .runWith(Sink.foreach(first -> choose(plugin)), searcher.orElseThrow());
  }

  private void choose(String plugin) {
    if (chosen.compareAndSet(null, plugin) && plugin.equals(EMBEDDED)) {
      Troupe.get(system)
          .node()
          .trace()
          .emit("reads-embedded-journal", "reader", reader, "other", preferred);
    }
  }

  /**
   * Reads from the chosen journal. While the choice is open, a live stream waits for it.
   *
   * @param consumer returns the name under which the reader has registered with a journal
   * @param from returns the stream of a read journal, given its plugin id
   */
  public Source<EventEnvelope, NotUsed> read(
      Function<ConsumerOffsets, String> consumer,
      boolean isLive,
      Function<String, Source<EventEnvelope, NotUsed>> from) {
    if (searcher.isEmpty()) {
      return from.apply(preferred);
    }
    return Source.lazyCompletionStage(this::search)
        .flatMapConcat(
            found -> found.isEmpty() && isLive ? afterFirstEvent() : Source.single(found))
        .mapConcat(found -> found.stream().toList())
        .flatMapConcat(
            plugin -> {
              String other = plugin.equals(EMBEDDED) ? preferred : EMBEDDED;
              if (isLive && journal(other) instanceof ConsumerOffsets it) {
                it.forget(consumer.apply(it)); // If this fails, the next stream repeats it.
              }
              return from.apply(plugin);
            });
  }

  private Source<Optional<String>, NotUsed> afterFirstEvent() {
    return query
        .events(journal(EMBEDDED), true)
        .merge(query.events(journal(preferred), true))
        .take(1)
        .mapAsync(1, first -> search());
  }
}
