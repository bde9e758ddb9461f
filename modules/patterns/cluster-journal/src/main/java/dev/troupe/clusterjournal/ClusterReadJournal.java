package dev.troupe.clusterjournal;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.client.Routes.Answered;
import dev.troupe.clusterjournal.protocol.ChunkedValue.Owner;
import dev.troupe.clusterjournal.protocol.ClusterJournalSettings;
import dev.troupe.clusterjournal.protocol.Failures;
import dev.troupe.clusterjournal.protocol.Journal.Event;
import dev.troupe.clusterjournal.protocol.Journal.Highest;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.Page;
import dev.troupe.clusterjournal.protocol.Journal.ReadEvents;
import dev.troupe.clusterjournal.protocol.Journal.ReadHighest;
import dev.troupe.clusterjournal.protocol.Journal.SetConsumer;
import dev.troupe.clusterjournal.protocol.Journal.Wanted;
import dev.troupe.clusterjournal.protocol.RefusedException;
import dev.troupe.clusterjournal.protocol.RefusedException.Code;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.runtime.ChunkClient;
import dev.troupe.clusterjournal.runtime.JournalRuntime;
import dev.troupe.clusterjournal.runtime.OrderedStreams;
import dev.troupe.clusterjournal.state.Consumers;
import dev.troupe.clusterjournal.watch.Wakeups.Interest;
import dev.troupe.journal.EventCodec;
import dev.troupe.journal.JournalReader;
import dev.troupe.journal.query.AbstractReadJournal;
import dev.troupe.journal.query.ConsumerDescription;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.journal.query.JournalStreams;
import dev.troupe.journal.query.Queries;
import dev.troupe.journal.store.ByteSink;
import dev.troupe.journal.store.ConsumerCutOffException;
import dev.troupe.pekko.PluginClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;
import org.apiguardian.api.API;

/**
 * Queries the events of the cluster journal, on any node. Thread-safe.
 *
 * <p>The offsets of queries by tag and by slice are of type {@link Sequence}: the position among
 * all events of the journal. They are valid on every node. A query is cheapest if its slices are in
 * one group, which holds for {@code sliceRanges(n)} if n is a multiple of {@code
 * troupe.cluster-journal.groups}.
 *
 * <p><b>Live queries.</b> A live query that has caught up is woken by the replicas when an event
 * for it is committed, and then needs a few round trips. A query that spans groups also makes one
 * small write in each group that is behind. Writes do nothing for queries that wait for other ids,
 * tags or entity types. If a wake-up is lost, the query finds the event with its next poll ({@code
 * poll-interval}, 500 ms).
 *
 * <p><b>Foreign offsets.</b> Offsets stay valid across restarts, repairs, splits, upgrades, and a
 * backup and restore. One of another journal, or one that is newer than the restored backup, fails
 * the query with an {@code IllegalArgumentException}. The check is probabilistic: a foreign offset
 * passes with a chance of about the number of writes divided by 5 × 10¹¹. A journal that was
 * created below feature level 2 starts at offset 0, so it accepts the offsets of other such
 * journals.
 *
 * <p><b>Consumers.</b> A consumer of a tag or of slices misses events that their actor deletes
 * before it reads them, <b>unless it registers</b>. After {@code seen(name, offset)}, the events
 * after that offset stay readable by tag and by slice until the consumer reports a higher one. A
 * consumer by slice calls {@code seen(name, minSlice, maxSlice, offset)}, so that it holds no
 * events of other slices (feature level 3). Otherwise it holds them until it has reported its next
 * two events. The outbox registers itself. Registration, and deleted durable states by tag, need
 * feature level 1.
 *
 * <p>Call {@code seen} once before the consumer starts, and then periodically.
 */
public final class ClusterReadJournal extends AbstractReadJournal
    implements Queries, ConsumerOffsets {

  /** The plugin's id. */
  public static final String IDENTIFIER = "troupe.cluster-read-journal";

  private final ActorSystem<?> system;
  private final JournalRuntime groups;
  private final ChunkClient chunks;
  private final OrderedStreams streams;
  private final EventAdapters adapters;
  private final EventCodec codec;
  private final Map<String, ConsumerDescription> descriptions = new ConcurrentSkipListMap<>();
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  ClusterReadJournal(ExtendedActorSystem system, Duration pollEvery) {
    super(Persistence.get(system));
    this.system = Adapter.toTyped(system);
    this.groups = JournalRuntime.in(this.system);
    this.chunks = new ChunkClient(groups);
    this.streams = new OrderedStreams(this.system, pollEvery);
    this.adapters = PluginClient.adapters(Persistence.get(system), ClusterJournalSettings.PATH);
    this.codec = new EventCodec(system);
  }

  @Override
  protected Source<String, NotUsed> ids(boolean live) {
    return streams.select(Kind.IDS, Wanted.ALL, Offset.noOffset(), live).map(Ordered::id);
  }

  @API(status = API.Status.INTERNAL)
  @Override
  public Source<String, NotUsed> currentIdsOfType(String entityType) {
    var wanted = Wanted.slices(entityType, 0, Slices.COUNT - 1);
    return streams.select(Kind.IDS, wanted, Offset.noOffset(), false).map(Ordered::id);
  }

  @Override
  protected Source<PersistentRepr, NotUsed> byId(String id, long from, long to, boolean live) {
    return live
        ? follow(id, from, to)
        : JournalStreams.lazily(() -> highest(id), last -> follow(id, from, Math.min(to, last)));
  }

  @Override
  protected Source<JournalReader.Event, NotUsed> byTag(String tag, Offset offset, boolean live) {
    return read(streams.select(Kind.EVENTS, Wanted.tagged(tag), offset, live));
  }

  @Override
  protected Source<JournalReader.Event, NotUsed> bySlices(
      String entityType, int min, int max, Offset offset, boolean live) {
    return read(streams.select(Kind.EVENTS, Wanted.slices(entityType, min, max), offset, live));
  }

  @Override
  protected CompletionStage<Long> highest(String id) {
    return groups.highest(id);
  }

  /** Returns the events in this range, and waits for those that are not written yet. */
  private Source<PersistentRepr, NotUsed> follow(String id, long from, long to) {
    return Source.<Long, List<Event>>unfoldAsync(
            from,
            next ->
                next > to
                    ? completedStage(Optional.empty())
                    : groups
                        .ask(id, new ReadHighest(id))
                        .thenCompose(highest -> next(id, highest, next, to))
                        .thenApply(Optional::of))
        .mapConcat(found -> found)
        .mapAsync(1, event -> read(id, event, event.number()))
        .mapConcat(found -> found)
        .map(JournalReader.Event::event);
  }

  /** Returns the next page, or waits for a new event and then returns an empty page. */
  private CompletionStage<Pair<Long, List<Event>>> next(
      String id, Answered highest, long from, long last) {
    long to = Math.min(last, ((Highest) highest.answer()).number());
    return from > to
        ? streams
            .await(List.of(Interest.inEvents(highest.share().group(), id, from - 1)))
            .thenApply(ready -> Pair.create(from, List.of()))
        : groups
            .read(id, new ReadEvents(id, from, to), Page.class)
            .thenApply(
                page ->
                    Pair.create(
                        page.isLast() ? to + 1 : page.events().getLast().number() + 1,
                        page.events()));
  }

  /** Returns nothing for a large event that was deleted before its chunks were read. */
  private CompletionStage<List<JournalReader.Event>> read(String id, Event event, long offset) {
    long number = event.number();
    return chunks
        .resolve(Owner.event(id, number), event.bytes())
        .thenApply(
            value ->
                value.map(it -> adapted(offset, codec.decode(id, number, it))).orElse(List.of()));
  }

  private List<JournalReader.Event> adapted(long position, PersistentRepr stored) {
    return JournalReader.Event.adapted(adapters, position, stored);
  }

  private Source<JournalReader.Event, NotUsed> read(Source<Ordered, NotUsed> found) {
    return found.mapConcat(
        it -> adapted(it.position(), codec.decodeOfAnyBuild(it.id(), it.number(), it.bytes())));
  }

  /**
   * {@inheritDoc}
   *
   * <p>An offset never decreases, and there is no limit to a consumer's lag: deleted events stay on
   * disk until it returns, or is {@linkplain ClusterJournalMaintenance#evict evicted}. After an
   * eviction this method fails with {@link ConsumerCutOffException}. While some nodes run a version
   * without consumer offsets, this method logs a warning and has no effect.
   *
   * @param consumer at most 200 bytes in UTF-8; a journal has at most 100 consumers
   * @return fails with {@link IllegalArgumentException} if this journal has not issued the offset
   */
  @Override
  public CompletionStage<Done> seen(String consumer, Offset offset) {
    // If it reads only a quiet group, its next offset then releases the events of the busy ones.
    var reported = seen(consumer, Optional.empty(), offset);
    return groups.count() == 1
        ? reported
        : reported.thenCompose(done -> streams.newest().thenApply(aligned -> done));
  }

  /**
   * {@inheritDoc}
   *
   * <p>Below feature level 3, the events of all slices are kept.
   */
  @Override
  public CompletionStage<Done> seen(String consumer, int minSlice, int maxSlice, Offset offset) {
    return seen(consumer, Optional.of(Slices.checked(minSlice, maxSlice)), offset);
  }

  private CompletionStage<Done> seen(String consumer, Optional<Slices> only, Offset offset) {
    long position = JournalStreams.position(offset);
    return streams
        .requireIssued(position)
        .thenCompose(issued -> setConsumer(consumer, Optional.of(position), only));
  }

  @Override
  public CompletionStage<Offset> newest() {
    return streams.newest().thenApply(Offset::sequence);
  }

  @API(status = API.Status.INTERNAL)
  @Override
  public void describe(String consumer, ConsumerDescription description) {
    descriptions.put(consumer, description);
  }

  @Override
  public CompletionStage<Done> forget(String consumer) {
    descriptions.remove(consumer);
    return setConsumer(consumer, Optional.empty(), Optional.empty());
  }

  private CompletionStage<Done> setConsumer(
      String name, Optional<Long> position, Optional<Slices> only) {
    if (!ByteSink.isWellFormed(name)
        || name.getBytes(StandardCharsets.UTF_8).length > Consumers.MAX_NAME_BYTES) {
      return failedStage(
          new IllegalArgumentException(
              "invalid consumer name '%.200s': use valid Unicode of at most %d bytes"
                  .formatted(name, Consumers.MAX_NAME_BYTES)));
    }
    var description = Optional.ofNullable(descriptions.get(name));
    return groups
        .changeEach(
            Slices.ALL, slices -> new SetConsumer(name, position, slices, only, description))
        .handle(
            (done, failure) -> {
              if (Failures.cause(failure) instanceof RefusedException no
                  && no.code() == Code.EVICTED) {
                throw new CompletionException(new ConsumerCutOffException(name, "was evicted"));
              }
              if (failure != null && !Failures.isOlderBuild(failure)) {
                throw new CompletionException(Failures.cause(failure));
              }
              if (failure != null && !hasWarned.getAndSet(true)) {
                system
                    .log()
                    .warn(
                        "Deleted events are not kept for consumer {}, so it may miss them. Upgrade all nodes of the journal, and check troupe.replicated-log.max-feature-level",
                        name);
              }
              return Done.getInstance();
            });
  }

  @Override
  protected CompletionStage<Optional<JournalReader.Event>> event(String id, long number) {
    return groups
        .read(id, new ReadEvents(id, number, number), Page.class)
        .thenCompose(
            page ->
                page.events().isEmpty()
                    ? completedStage(List.<JournalReader.Event>of())
                    : read(id, page.events().getFirst(), page.position()))
        .thenApply(found -> found.stream().findFirst());
  }
}
