package dev.troupe.clusterjournal.contract;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.clusterjournal.contract.Interpreter.Observation;
import dev.troupe.clusterjournal.contract.Program.Query;
import dev.troupe.clusterjournal.contract.Program.QueryKind;
import dev.troupe.journal.query.Queries;
import dev.troupe.journal.state.States;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Runs the queries of one program. Current queries are compared between plugins. Live queries and
 * queries from an offset must agree with the same plugin's current query.
 */
final class QueryRunner {

  /**
   * An element of any query.
   *
   * @param portable empty if JDBC does not report it
   */
  private record Item(String id, long offset, Optional<String> portable, String extended) {}

  /** A query in its two variants, from an offset. */
  private record Sources(
      Function<Offset, Source<Item, ?>> current, Supplier<Source<Item, ?>> live) {}

  private final ActorSystem system;
  private final Plugins plugins;
  private final String entityType;
  private int sentinels;

  QueryRunner(ActorSystem system, Plugins plugins, String entityType) {
    this.system = system;
    this.plugins = plugins;
    this.entityType = entityType;
  }

  CompletionStage<Observation> run(
      Query query, String id, Supplier<CompletionStage<Observation>> write) {
    Sources sources = sources(query, id);
    Source<Item, ?> current = sources.current().apply(Offset.noOffset());
    return list(current)
        .thenCompose(
            before ->
                follow(sources, before, () -> write.get().thenCompose(done -> list(current)))
                    .thenCompose(after -> resume(query, sources, after))
                    .thenApply(after -> observation(query, id, before, after)));
  }

  /** Checks that a live query emits the old items, and after the write the new ones. */
  private CompletionStage<List<Item>> follow(
      Sources sources, List<Item> before, Supplier<CompletionStage<List<Item>>> writeAndRead) {
    if (plugins.isReference()) {
      return writeAndRead.get(); // its live queries poll in real time
    }
    SinkQueueWithCancel<Item> live = own(sources.live().get()).runWith(Sink.queue(), system);
    return expect(live, before)
        .thenCompose(done -> writeAndRead.get())
        .thenCompose(
            after ->
                expect(live, after.stream().filter(it -> !before.contains(it)).toList())
                    .thenApply(done -> after))
        .whenComplete((after, failure) -> live.cancel());
  }

  private static CompletionStage<?> expect(SinkQueueWithCancel<Item> live, List<Item> items) {
    var emitted = new ArrayList<Item>();
    CompletionStage<?> done = completedStage(null);
    for (int i = 0; i < items.size(); i++) {
      done = done.thenCompose(before -> live.pull()).thenAccept(it -> it.ifPresent(emitted::add));
    }
    return done.thenRun(() -> requireEqual("the live query", emitted, items));
  }

  /** Checks that offsets ascend, and that a query continues after the one in the middle. */
  private CompletionStage<List<Item>> resume(Query query, Sources sources, List<Item> all) {
    if (all.isEmpty() || query.kind() == QueryKind.IDS || query.kind() == QueryKind.EVENTS_BY_ID) {
      return completedStage(all);
    }
    var ascending = all.stream().sorted(Comparator.comparingLong(Item::offset)).toList();
    requireEqual("the current query", all, ascending);
    if (plugins.isReference()) {
      return completedStage(all); // resumed from an old offset, it sometimes omits the newest event
    }
    long offset = all.get((all.size() - 1) / 2).offset();
    var expected = all.stream().filter(it -> it.offset() > offset).toList();
    return list(sources.current().apply(Offset.sequence(offset)))
        .thenAccept(rest -> requireEqual("the query from offset " + offset, rest, expected))
        .thenApply(done -> all);
  }

  private static void requireEqual(String what, List<?> actual, List<?> expected) {
    if (!actual.equals(expected)) {
      throw new IllegalStateException(what + " emitted " + actual + " instead of " + expected);
    }
  }

  private Observation observation(Query query, String id, List<Item> before, List<Item> after) {
    if (query.kind() == QueryKind.IDS) { // JDBC omits an id whose events are all deleted
      return new Observation(
          "lists the id just written: " + after.contains(id(id)),
          show(before, Item::portable) + " then " + show(after, Item::portable));
    }
    boolean isPortable = query.kind() != QueryKind.STATES_BY_SLICE;
    return new Observation(
        isPortable ? show(before, Item::portable) + " then " + show(after, Item::portable) : "",
        show(before, it -> Optional.of(it.extended()))
            + " then "
            + show(after, it -> Optional.of(it.extended())));
  }

  /** Groups by id, because several Raft groups do not keep the order between ids. */
  private List<String> show(List<Item> items, Function<Item, Optional<String>> part) {
    return items.stream()
        .sorted(Comparator.comparing(Item::id))
        .flatMap(it -> part.apply(it).map(text -> name(it.id()) + " " + text).stream())
        .toList();
  }

  private String name(String id) {
    return id.substring(entityType.length());
  }

  private Source<Item, ?> own(Source<Item, ?> items) {
    return items.filter(it -> it.id().startsWith(entityType + "|"));
  }

  private CompletionStage<List<Item>> list(Source<Item, ?> items) {
    return own(items).runWith(Sink.seq(), system);
  }

  private Sources sources(Query query, String id) {
    String tag = query.tag();
    int from = (int) query.from();
    int to = (int) query.to();
    Offset start = Offset.noOffset();
    return switch (query.kind()) {
      case IDS ->
          new Sources(
              any ->
                  plugins
                      .query(CurrentPersistenceIdsQuery.class, system)
                      .currentPersistenceIds()
                      .map(QueryRunner::id),
              () -> journal().persistenceIds().map(QueryRunner::id));
      case EVENTS_BY_ID ->
          new Sources(
              any ->
                  plugins
                      .query(CurrentEventsByPersistenceIdQuery.class, system)
                      .currentEventsByPersistenceId(id, query.from(), query.to())
                      .map(QueryRunner::eventOfId),
              () ->
                  journal()
                      .eventsByPersistenceId(id, query.from(), query.to())
                      .map(QueryRunner::eventOfId));
      case EVENTS_BY_TAG ->
          new Sources(
              offset -> currentByTag(tag, offset),
              () -> journal().eventsByTag(tag, start).map(QueryRunner::event));
      case EVENTS_BY_SLICE ->
          new Sources(
              offset -> currentBySlice(from, to, offset),
              () -> journal().eventsBySlices(entityType, from, to, start).map(this::typedEvent));
      case STATES_BY_TAG ->
          new Sources(
              offset -> currentChanges(tag, offset),
              () -> states().changes(tag, start).map(QueryRunner::change));
      case STATES_BY_SLICE ->
          new Sources(
              offset ->
                  plugins.isReference()
                      ? Source.empty()
                      : states()
                          .currentChangesBySlices(entityType, from, to, offset)
                          .map(QueryRunner::change),
              () -> states().changesBySlices(entityType, from, to, start).map(QueryRunner::change));
    };
  }

  private Queries journal() {
    return plugins.query(Queries.class, system);
  }

  private States<Object> states() {
    return (States<Object>) plugins.stateStore(system);
  }

  private Source<Item, ?> currentByTag(String tag, Offset offset) {
    var journal = plugins.query(CurrentEventsByTagQuery.class, system);
    // JDBC's query reads its end when it is made, so it cannot be run twice.
    Source<EventEnvelope, ?> events =
        plugins.isReference()
            ? Source.lazySource(() -> journal.currentEventsByTag(tag, offset))
            : journal.currentEventsByTag(tag, offset);
    return events.map(QueryRunner::event);
  }

  private Source<Item, ?> currentBySlice(int from, int to, Offset offset) {
    if (!plugins.isReference()) {
      return journal().currentEventsBySlices(entityType, from, to, offset).map(this::typedEvent);
    }
    return currentByTag(entityType, offset)
        .filter(it -> slice(it.id()) >= from && slice(it.id()) <= to);
  }

  private int slice(String id) {
    return Persistence.get(system).sliceForPersistenceId(id);
  }

  @SuppressWarnings("unchecked") // every store here implements both interfaces
  private Source<Item, ?> currentChanges(String tag, Offset offset) {
    var store = plugins.stateStore(system);
    var query = (DurableStateStoreQuery<Object>) store;
    if (!plugins.isReference()) {
      return query.currentChanges(tag, offset).map(QueryRunner::change);
    }
    // JDBC's query reads its end when it is made. It never gets there if that row is deleted, so
    // the newest row must be one that stays.
    return Source.lazyCompletionStage(
            () -> store.upsertObject("sentinel-" + entityType + "-" + ++sentinels, 1, "", ""))
        .flatMapConcat(done -> query.currentChanges(tag, offset))
        .map(QueryRunner::change);
  }

  /** Lists the ids, and checks that the page after the first one of this program continues it. */
  CompletionStage<Observation> stateIds() {
    if (plugins.isReference()) {
      return completedStage(Observation.of(""));
    }
    return list(stateIdsAfter(Optional.empty()))
        .thenCompose(
            all ->
                list(stateIdsAfter(all.stream().findFirst().map(Item::id)))
                    .thenAccept(rest -> requireEqual("a page", rest, all.stream().skip(1).toList()))
                    .thenApply(done -> new Observation("", show(all, Item::portable).toString())));
  }

  private Source<Item, ?> stateIdsAfter(Optional<String> id) {
    return states().currentPersistenceIds(id, Long.MAX_VALUE).map(QueryRunner::id);
  }

  private static Item id(String id) {
    return new Item(id, 0, Optional.of(""), "");
  }

  private static long position(Offset offset) {
    return ((Sequence) offset).value();
  }

  private static String describe(long number, Object payload, long timestamp) {
    return number + "=" + ScriptedActor.describe(payload) + (timestamp > 0 ? "" : " without time");
  }

  private static Item event(EventEnvelope it) {
    String text = describe(it.sequenceNr(), it.event(), it.timestamp());
    return new Item(it.persistenceId(), position(it.offset()), Optional.of(text), "");
  }

  /** The offset is the sequence number here, and the global position in JDBC. */
  private static Item eventOfId(EventEnvelope envelope) {
    Item item = event(envelope);
    return new Item(item.id(), item.offset(), item.portable(), "offset " + item.offset());
  }

  /** The reference finds only tagged events; see {@code Interpreter.withTypeTag}. */
  private Item typedEvent(org.apache.pekko.persistence.query.typed.EventEnvelope<Object> it) {
    String id = it.persistenceId();
    requireEqual("a slice", List.of(it.entityType(), it.slice()), List.of(entityType, slice(id)));
    String text = describe(it.sequenceNr(), it.getEvent(), it.timestamp());
    boolean isTagged = !text.contains(SplittingAdapter.UNTAGGED);
    return new Item(id, position(it.offset()), Optional.of(text).filter(any -> isTagged), text);
  }

  /** JDBC does not report deletions, and its revisions start again after one. */
  private static Item change(DurableStateChange<Object> change) {
    long offset = position(change.offset());
    if (change instanceof UpdatedDurableState<Object> it) {
      String value = ScriptedActor.describe(it.value());
      String all = describe(it.revision(), value, it.timestamp());
      return new Item(it.persistenceId(), offset, Optional.of(value), all);
    }
    return new Item(change.persistenceId(), offset, Optional.empty(), "deleted");
  }
}
