package dev.troupe.clusterjournal.runtime;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.AdvancePosition;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Share;
import dev.troupe.clusterjournal.protocol.Stages;
import dev.troupe.clusterjournal.watch.Wakeups;
import dev.troupe.clusterjournal.watch.Wakeups.Interest;
import dev.troupe.journal.query.JournalStreams;
import dev.troupe.journal.query.OffsetAheadException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Merges the {@code PositionIndex} of several groups into one stream by position, so that a single
 * number is a consumer's offset. An item is emitted once no group can produce a lower position. An
 * idle group is first moved past that position with {@link AdvancePosition}. A live query that has
 * reached the end of all groups waits at {@link Wakeups}.
 */
@API(status = API.Status.INTERNAL)
public final class OrderedStreams {

  /**
   * The progress in one group.
   *
   * @param held items that were read but not yet emitted
   * @param seenTo every item up to this position was emitted or is held
   */
  private record Part(Share share, List<Ordered> held, long seenTo, long newest) {

    boolean isAtEnd() {
      return seenTo == newest;
    }

    Interest interest(Journal.Kind kind, Wanted wanted) {
      return Interest.inOrder(share.group(), kind, wanted.in(share.slices()), seenTo);
    }

    Part after(long emitted) {
      return new Part(
          share, held.stream().filter(it -> it.position() > emitted).toList(), seenTo, newest);
    }
  }

  /**
   * @param end the last position of a current query; empty for a live one
   */
  private record At(List<Part> parts, Optional<Long> end) {

    boolean isCaughtUp() {
      return end.isEmpty() && parts.stream().allMatch(it -> it.isAtEnd() && it.held().isEmpty());
    }
  }

  /** The distance of a billion writes. The positions of another journal are further away. */
  private static final long WITHIN_REACH = (1L << 30) * Slices.COUNT;

  private final JournalRuntime groups;
  private final ChunkClient chunks;
  private final ActorRef<Wakeups.Message> wakeups;
  private final Duration pollEvery;

  public OrderedStreams(ActorSystem<?> system, Duration pollEvery) {
    this.groups = JournalRuntime.in(system);
    this.chunks = new ChunkClient(groups);
    this.wakeups = groups.wakeups();
    this.pollEvery = pollEvery;
  }

  /** Completes when one of the interests may have new items, or after the poll interval. */
  public CompletionStage<Done> await(List<Interest> interests) {
    var ready = new CompletableFuture<Done>();
    wakeups.tell(new Wakeups.Await(interests, pollEvery, ready));
    return ready;
  }

  /** Returns the items that exist when the stream starts; if live, also all later ones. */
  public Source<Ordered, NotUsed> select(
      Journal.Kind kind, Wanted wanted, Offset after, boolean live) {
    List<Part> start = start(wanted, after);
    if (live) {
      return steps(new At(start, Optional.empty()), kind, wanted);
    }
    return JournalStreams.lazily(
        () -> read(start, kind, wanted),
        parts -> steps(new At(parts, Optional.of(newest(parts))), kind, wanted));
  }

  private static long newest(List<Part> parts) {
    return parts.stream().mapToLong(Part::newest).max().orElseThrow();
  }

  /** Returns a position after all current events, and makes every group continue after it. */
  public CompletionStage<Long> newest() {

    return readEach(Slices.ALL, 0, ReadOrder::end).thenCompose(this::passNewest);
  }

  private CompletionStage<Long> passNewest(List<Part> parts) {
    long newest = newest(parts);
    return advance(parts.stream(), newest).thenApply(passed -> newest);
  }

  private CompletionStage<?> advance(Stream<Part> parts, long position) {
    return Stages.all(
        parts.filter(part -> part.newest() < position).toList(),
        part -> groups.change(part.share().group(), new AdvancePosition(position)));
  }

  private List<Part> start(Wanted wanted, Offset offset) {
    long after = JournalStreams.position(offset);
    var all =
        new Share(0, new Slices(wanted.from(), wanted.to())); // the first read divides it by group
    return List.of(new Part(all, List.of(), after, Long.MAX_VALUE));
  }

  /** Fails as a query would, unless the group of this position's slice can have issued it. */
  public CompletionStage<?> requireIssued(long position) {
    int slice = Slices.slice(position);
    return position == 0
        ? completedStage(Done.getInstance())
        : read(new Slices(slice, slice), position, Journal.Kind.EVENTS, Wanted.ALL);
  }

  private Source<Ordered, NotUsed> steps(At start, Journal.Kind kind, Wanted wanted) {
    return Source.unfoldAsync(
            Optional.of(start),
            (Optional<At> at) ->
                at.isEmpty()
                    ? completedStage(Optional.<Pair<Optional<At>, List<Ordered>>>empty())
                    : awaitItems(at.get(), kind, wanted)
                        .thenCompose(any -> read(at.get().parts(), kind, wanted))
                        .thenCompose(parts -> step(new At(parts, at.get().end())))
                        .thenApply(Optional::of))
        .mapConcat(found -> found)
        .mapAsync(1, item -> resolve(item, kind))
        .mapConcat(found -> found);
  }

  private CompletionStage<Done> awaitItems(At at, Journal.Kind kind, Wanted wanted) {
    return at.isCaughtUp()
        ? await(at.parts().stream().map(part -> part.interest(kind, wanted)).toList())
        : completedStage(Done.getInstance());
  }

  /** Loads a large value. If it is gone by now, it is skipped as a later query would skip it. */
  private CompletionStage<List<Ordered>> resolve(Ordered item, Journal.Kind kind) {
    return chunks
        .resolve(new Owner(item.id(), kind == Journal.Kind.STATES, item.number()), item.bytes())
        .thenApply(
            value ->
                value
                    .map(it -> List.of(new Ordered(item.position(), item.id(), item.number(), it)))
                    .orElse(List.of()));
  }

  /** Reads the next page of each group that has no held items. */
  private CompletionStage<List<Part>> read(List<Part> parts, Journal.Kind kind, Wanted wanted) {
    return Stages.all(
            parts,
            part ->
                part.held().isEmpty()
                    ? read(part.share().slices(), part.seenTo(), kind, wanted)
                    : completedStage(List.of(part)))
        .thenApply(each -> each.stream().flatMap(List::stream).toList());
  }

  private CompletionStage<List<Part>> read(
      Slices slices, long after, Journal.Kind kind, Wanted wanted) {
    return readEach(slices, after, some -> new ReadOrder(kind, after, wanted.in(some)));
  }

  /** Reads one part from each group that now has some of these slices. */
  private CompletionStage<List<Part>> readEach(
      Slices slices, long after, Function<Slices, Journal.Query> query) {
    return groups
        .read(slices, query)
        .thenApply(it -> part(it.share(), after, (OrderedPage) it.answer()))
        .thenCompose(
            first ->
                slices
                    .after(first.share().slices())
                    .map(rest -> readEach(rest, after, query))
                    .orElse(completedStage(List.of()))
                    .thenApply(rest -> Stream.concat(Stream.of(first), rest.stream()).toList()));
  }

  private static Part part(Share share, long after, OrderedPage page) {
    if (after > page.newest()) { // continuing would skip future events
      String problem =
          "offset %d is past the end of the journal (%d), so it belongs to another journal or to other slices. Rebuild the view from the start: troupe view rebuild NAME --reset"
              .formatted(after, page.newest());
      throw after - page.newest() < WITHIN_REACH
          ? new OffsetAheadException(problem)
          : new IllegalArgumentException(problem);
    }
    return new Part(share, page.found(), page.seenTo(), page.newest());
  }

  /** Emits the items that are safe to emit, and advances the groups that hold back others. */
  private CompletionStage<Pair<Optional<At>, List<Ordered>>> step(At at) {
    var parts = at.parts();
    long seenTo = parts.stream().mapToLong(Part::seenTo).min().orElseThrow();
    long last = Math.min(seenTo, at.end().orElse(Long.MAX_VALUE));
    var held =
        parts.stream()
            .flatMap(part -> part.held().stream())
            .sorted(Comparator.comparingLong(Ordered::position))
            .toList();
    var emitted = held.stream().filter(it -> it.position() <= last).toList();
    if (at.end().isPresent() && seenTo >= at.end().get()) {
      return completedStage(Pair.create(Optional.empty(), emitted));
    }
    var next = new At(parts.stream().map(part -> part.after(last)).toList(), at.end());
    long goal = at.end().orElse(held.isEmpty() ? 0 : held.getLast().position());
    boolean isHeldBack = emitted.isEmpty() && seenTo < goal;
    return advance(parts.stream().filter(part -> isHeldBack && part.isAtEnd()), goal)
        .thenApply(any -> Pair.create(Optional.of(next), emitted));
  }
}
