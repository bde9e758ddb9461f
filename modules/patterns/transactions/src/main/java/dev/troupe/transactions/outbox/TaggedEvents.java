package dev.troupe.transactions.outbox;

import dev.troupe.core.settings.SettingsException;
import dev.troupe.journal.query.AbstractReadJournal;
import dev.troupe.journal.query.ConsumerDescription;
import dev.troupe.journal.query.ConsumerOffsets;
import dev.troupe.journal.store.ConsumerCutOffException;
import dev.troupe.resilience.Guard;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.offsets.Envelopes;
import dev.troupe.transactions.offsets.JournalChoice;
import dev.troupe.transactions.offsets.Offsets;
import dev.troupe.transactions.offsets.ReadJournals;
import dev.troupe.transactions.offsets.UnreadableEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The events with one tag. If the journal supports {@link ConsumerOffsets}, it retains deleted
 * events until they are released here.
 */
final class TaggedEvents {

  /** An event with the key of its message. */
  record Keyed(EventEnvelope event, String key) {}

  /** The maximum size of a batch. */
  private static final int BATCH_SIZE = 500;

  private static final Duration MAX_SKEW = Duration.ofMinutes(1);

  final OutboxContext outbox;
  private final String tag;
  private final String consumer;
  private final boolean hasLanes;
  private final boolean hasCurrentEvents;
  private final JournalChoice choice;

  /**
   * @param hasLanes if so, the key of an unreadable event is unknown, and reading stops there
   * @param isLowLevel whether the application has started the outbox without the extension
   * @throws SettingsException if the journal cannot query events by tag
   */
  TaggedEvents(OutboxContext outbox, String tag, boolean hasLanes, boolean isLowLevel) {
    var system = outbox.system();
    Optional<String> named =
        ReadJournals.namedForLowLevel(system.settings().config(), "troupe.outbox.read-journal");
    String readJournal = named.filter(any -> isLowLevel).orElse(outbox.settings().readJournal());
    this.outbox = outbox;
    this.tag = tag;
    this.consumer = "outbox-" + outbox.name();
    ReadJournal found =
        PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, readJournal);
    if (!(found instanceof EventsByTagQuery)) {
      throw new SettingsException(
          "troupe.outbox.read-journal = %s cannot work: it does not find events by tag (EventsByTagQuery)"
              .formatted(readJournal));
    }
    if (outbox.settings().skipsBefore().isPresent()
        && !(found instanceof CurrentEventsByTagQuery)) {
      throw new SettingsException(
          "The outbox '%s' cannot start from now, because %s lacks CurrentEventsByTagQuery: remove startingFromNow"
              .formatted(outbox.name(), readJournal));
    }
    this.hasLanes = hasLanes;
    this.hasCurrentEvents = found instanceof CurrentEventsByTagQuery;
    this.choice =
        new JournalChoice(
            system,
            readJournal,
            "The outbox " + outbox.name(),
            isLowLevel && named.isEmpty() && hasCurrentEvents,
            JournalChoice.Query.tagged(tag));
  }

  private Source<EventEnvelope, NotUsed> events(Offset after, boolean isLive) {
    return choice.read(any -> consumer, isLive, plugin -> events(plugin, after, isLive));
  }

  private Source<EventEnvelope, NotUsed> events(String plugin, Offset after, boolean isLive) {
    var system = outbox.system();
    var journal = PersistenceQuery.get(system).getReadJournalFor(ReadJournal.class, plugin);
    return UnreadableEvents.lenient(system, plugin)
        .filter(it -> !hasLanes)
        .map(it -> it.eventsOfAnyBuild(tag, after, isLive))
        .orElseGet(
            () ->
                isLive
                    ? ((EventsByTagQuery) journal).eventsByTag(tag, after)
                    : ((CurrentEventsByTagQuery) journal).currentEventsByTag(tag, after));
  }

  /**
   * Streams events, including future ones.
   *
   * @param settledTo the stored offset; the journal retains the events after it
   * @param cursor reading starts after it
   * @param handler receives one batch at a time, in order
   * @return completes only when the stream has failed
   */
  CompletionStage<Done> read(
      Materializer materializer,
      String settledTo,
      Cursor cursor,
      Function<EventEnvelope, CompletionStage<String>> keys,
      Function<List<Keyed>, CompletionStage<Done>> handler) {
    // Releasing also registers the outbox as a consumer, so that the journal retains later events.
    return release(settledTo)
        .thenCompose(
            released ->
                events(cursor.resumeAfter(), true)
                    .via(cursor.skipConsumed())
                    .map(TaggedEvents::storable)
                    .via(Envelopes.batches(BATCH_SIZE))
                    .mapAsync(1, batch -> withKeys(batch, keys))
                    .mapAsync(1, handler::apply)
                    .runWith(Sink.ignore(), materializer));
  }

  /**
   * Returns the offset up to which all events are older than this time. It stops at the journal's
   * current end, so a clock that is ahead skips no future event. An event that is dated in the
   * future has come from a wrong clock, and does not end the search.
   */
  CompletionStage<String> offsetBefore(Instant time, Materializer materializer) {
    Offset first = Offset.noOffset();
    long start = time.toEpochMilli();
    LongSupplier future = () -> outbox.node().wall().now().plus(MAX_SKEW).toEpochMilli();
    return release("")
        .thenCompose(
            registered ->
                events(first, false)
                    .takeWhile(it -> it.timestamp() < start || it.timestamp() > future.getAsLong())
                    .filter(it -> it.timestamp() < start)
                    .runFold(first, (before, event) -> event.offset(), materializer))
        .thenApply(Offsets::text);
  }

  /** Returns whether events follow the cursor; false if the journal cannot tell. */
  CompletionStage<Boolean> hasAny(Materializer materializer, Cursor cursor) {
    if (!hasCurrentEvents) {
      return CompletableFuture.completedStage(false);
    }
    return events(cursor.resumeAfter(), false)
        .via(cursor.skipConsumed())
        .runWith(Sink.headOption(), materializer)
        .thenApply(Optional::isPresent);
  }

  private static CompletionStage<List<Keyed>> withKeys(
      List<EventEnvelope> batch, Function<EventEnvelope, CompletionStage<String>> keys) {
    var keyed = new ArrayList<Keyed>();
    CompletionStage<Void> all = CompletableFuture.completedStage(null);
    for (EventEnvelope event : batch) {
      all =
          all.thenAcceptBoth(keys.apply(event), (earlier, key) -> keyed.add(new Keyed(event, key)));
    }
    return all.thenApply(done -> keyed);
  }

  /** Fails the stream, and not the actor, for an offset that cannot be stored. */
  private static EventEnvelope storable(EventEnvelope event) {
    Offsets.text(event.offset());
    return event;
  }

  /**
   * Lets the journal discard deleted events up to this offset. If the outbox has lagged so far that
   * the journal dropped events, it registers again and continues with the rest.
   */
  CompletionStage<Done> release(String offset) {
    return choice.release(
        Offsets.parse(offset),
        log ->
            log.seen(consumer, Offsets.parse(offset))
                .exceptionallyCompose(
                    failure ->
                        Guard.cause(failure) instanceof ConsumerCutOffException
                            ? registerAgain(log, offset)
                            : CompletableFuture.failedStage(failure)));
  }

  /** Has the journal store, with the next offset, what waits in the outbox's own state. */
  void describe(OutboxState state) {
    for (AbstractReadJournal log : choice.journals(AbstractReadJournal.class)) {
      long retriesSince =
          state.redriven().stream().mapToLong(it -> it.at().toEpochMilli()).min().orElse(0);
      log.describe(
          consumer,
          new ConsumerDescription(
              "outbox",
              outbox.name(),
              tag,
              state.storedMessages(),
              state.blockedKeys().size(),
              retriesSince));
    }
  }

  private CompletionStage<Done> registerAgain(ConsumerOffsets log, String offset) {
    outbox.node().trace().emit("outbox-cut-off", "outbox", outbox.name(), "offset", offset);
    return log.forget(consumer).thenCompose(forgotten -> log.seen(consumer, Offsets.parse(offset)));
  }

  /** For an outbox that has settled everything up to the cursor: releases all it does not need. */
  void releaseAll(Materializer materializer, Cursor cursor) {
    for (ConsumerOffsets log : choice.journals(ConsumerOffsets.class)) {
      cursor.releaseIfCaughtUp(log, consumer, tag, materializer);
    }
  }
}
