package dev.troupe.journal.query;

import dev.troupe.journal.JournalReader;
import dev.troupe.journal.JournalReader.Waiting;
import dev.troupe.journal.store.Selection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/** Current and live streams over a journal. */
@API(status = API.Status.INTERNAL)
public record JournalStreams(JournalReader journal) {

  /** A query's next state, and the elements found in this step. */
  private record Step<S, T>(S state, List<T> found, boolean isLast) {}

  /** The ids, or events of one id, that are read at a time. Events can be large. */
  private static final int PAGE = 100;

  /** Runs steps until the last one. Cancelling the stream ends its wait. */
  private static <S, T> Source<T, NotUsed> steps(
      S start, BiFunction<S, Waiting, CompletionStage<Step<S, T>>> step) {
    return Source.lazySource(
            () -> {
              var waiting = new Waiting();
              return Source.unfoldAsync(
                      start,
                      (S state) ->
                          step.apply(state, waiting)
                              .thenApply(it -> Optional.of(Pair.create(it.state(), it))))
                  .takeWhile(it -> !it.isLast(), true)
                  .watchTermination(
                      (none, end) -> {
                        end.whenComplete((done, failure) -> waiting.cancel());
                        return none;
                      })
                  .mapConcat(Step::found);
            })
        .mapMaterializedValue(later -> NotUsed.getInstance());
  }

  /** Returns the lowest ids after one that need not exist any more, in lexicographic order. */
  public static Source<String, NotUsed> page(
      Source<String, NotUsed> ids, Optional<String> afterId, long limit) {
    var later = ids.filter(id -> afterId.isEmpty() || id.compareTo(afterId.get()) > 0);
    return Source.lazySingle(() -> new TreeSet<String>())
        .flatMapConcat(
            empty ->
                later.fold(
                    empty,
                    (page, id) -> {
                      page.add(id);
                      if (page.size() > limit) {
                        page.pollLast();
                      }
                      return page;
                    }))
        .mapConcat(page -> page);
  }

  /** Returns all current ids; if live, also future ones. */
  public Source<String, NotUsed> ids(boolean live) {
    return steps(
        0,
        (from, waiting) ->
            live
                ? journal
                    .awaitId(from, waiting)
                    .thenCompose(there -> idsFrom(from))
                    .thenApply(step -> new Step<>(step.state(), step.found(), false))
                : idsFrom(from));
  }

  private CompletionStage<Step<Integer, String>> idsFrom(int from) {
    return journal
        .ids(from, PAGE)
        .thenApply(page -> new Step<>(page.next(), page.ids(), page.isLast()));
  }

  /** Returns an id's current events in this range. */
  public Source<PersistentRepr, NotUsed> currentOf(String id, long from, long to) {
    return lazily(
        () -> journal.highest(id),
        highest -> steps(from, (next, waiting) -> eventsOf(id, next, Math.min(to, highest))));
  }

  /** Returns a stream that depends on a request, which is sent on the first demand. */
  public static <R, T> Source<T, NotUsed> lazily(
      Supplier<CompletionStage<R>> request, Function<R, Source<T, NotUsed>> stream) {
    return Source.lazyCompletionStageSource(() -> request.get().thenApply(stream))
        .mapMaterializedValue(later -> NotUsed.getInstance());
  }

  /** Returns an id's current and future events in this range. */
  public Source<PersistentRepr, NotUsed> of(String persistenceId, long from, long to) {
    return steps(
        from,
        (next, waiting) ->
            next > to
                ? CompletableFuture.completedStage(new Step<>(next, List.of(), true))
                : journal
                    .awaitEvent(persistenceId, next - 1, waiting)
                    .thenCompose(there -> journal.highest(persistenceId))
                    .thenCompose(last -> eventsOf(persistenceId, next, Math.min(to, last)))
                    .thenApply(step -> new Step<>(step.state(), step.found(), step.state() > to)));
  }

  /**
   * Reads the next page. The state is the sequence number after it.
   *
   * @param to a sequence number that was written; if nothing is found, all events up to it are
   *     deleted
   */
  private CompletionStage<Step<Long, PersistentRepr>> eventsOf(String id, long from, long to) {
    return journal
        .events(id, from, to, PAGE)
        .thenApply(
            found -> {
              long next = found.next() == from ? to + 1 : found.next();
              return new Step<>(next, found.events(), next > to);
            });
  }

  /** Selects the entities of a type in a range of slices. */
  public Selection slices(Persistence persistence, String entityType, int min, int max) {
    return new Selection(
        id -> {
          int slice = persistence.sliceForPersistenceId(id);
          return slice >= min && slice <= max && entityType(id).equals(entityType);
        },
        Optional.empty());
  }

  /** Like Pekko, but accepts any string as an id. */
  public static String entityType(String persistenceId) {
    int end = persistenceId.indexOf(PersistenceId.DefaultSeparator());
    return end < 0 ? "" : persistenceId.substring(0, end);
  }

  /** Returns the selected events after an offset; if live, also future ones. */
  public Source<JournalReader.Event, NotUsed> select(
      Selection selection, Offset offset, boolean live) {
    return live ? live(selection, offset) : current(selection, offset);
  }

  /** Returns the selected events that exist when the stream starts. */
  private Source<JournalReader.Event, NotUsed> current(Selection selection, Offset offset) {
    record At(long seenTo, long end) {}
    return steps(
        new At(position(offset), Long.MAX_VALUE),
        (at, waiting) ->
            journal
                .events(at.seenTo(), selection)
                .thenApply(
                    page -> {
                      long end = Math.min(at.end(), page.newest());
                      var found = page.events().stream().filter(it -> it.offset() <= end).toList();
                      return new Step<>(new At(page.seenTo(), end), found, page.seenTo() >= end);
                    }));
  }

  /** Returns the selected current and future events. */
  private Source<JournalReader.Event, NotUsed> live(Selection selection, Offset offset) {
    return steps(
        position(offset),
        (seenTo, waiting) ->
            journal
                .awaitEvent(seenTo, selection, waiting)
                .thenCompose(there -> journal.events(seenTo, selection))
                .thenApply(page -> new Step<>(page.seenTo(), page.events(), false)));
  }

  /** Returns the number in an offset. A negative one means the start, as with JDBC. */
  public static long position(Offset offset) {
    if (offset instanceof Sequence sequence) {
      return Math.max(0, sequence.value());
    }
    if (offset.equals(Offset.noOffset())) {
      return 0;
    }
    throw new IllegalArgumentException(
        "%s is not an offset of this journal: use a Sequence or noOffset".formatted(offset));
  }
}
