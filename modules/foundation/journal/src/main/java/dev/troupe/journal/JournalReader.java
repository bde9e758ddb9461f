package dev.troupe.journal;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.journal.Committer.Command;
import dev.troupe.journal.LiveQueries.Awaited;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.JournalRecord.Head.OfWrite;
import dev.troupe.journal.store.Offsets;
import dev.troupe.journal.store.Page;
import dev.troupe.journal.store.Selection;
import dev.troupe.log.segment.LogReader;
import dev.troupe.log.segment.UnknownOffsetException;
import dev.troupe.pekko.PluginClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apiguardian.api.API;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/** Reads and maintains a journal while actors write to it. Thread-safe. */
@API(status = API.Status.INTERNAL)
public final class JournalReader {

  /**
   * An event, after its adapter was applied.
   *
   * @param offset its query offset
   */
  public record Event(long offset, PersistentRepr event) {

    /** Returns the events into which the adapters turn a stored event, all with its offset. */
    public static List<Event> adapted(EventAdapters adapters, long offset, PersistentRepr stored) {
      if (stored.payload() instanceof EventCodec.Unreadable) {
        return List.of(new Event(offset, stored));
      }
      var adapted =
          adapters
              .get(stored.payload().getClass())
              .fromJournal(stored.payload(), stored.manifest());
      return CollectionConverters.asJava(adapted.events()).stream()
          .map(payload -> new Event(offset, stored.withPayload(payload)))
          .toList();
    }

    /** Returns this event, or throws the failure of its deserialization. */
    public Event readable() throws Exception {
      if (event.payload() instanceof EventCodec.Unreadable it) {
        throw it.cause();
      }
      return this;
    }
  }

  /**
   * A page of the events of one id.
   *
   * @param next the sequence number after the last event; the first requested one if there is none
   */
  public record OfId(List<PersistentRepr> events, long next) {}

  /**
   * A page of the events of all ids.
   *
   * @param seenTo the offset up to which all selected events have been returned
   * @param newest an offset that no event followed when the page was read
   */
  public record Events(List<Event> events, long seenTo, long newest) {}

  /**
   * A page of persistence ids.
   *
   * @param next the slot at which the next page starts
   */
  public record Ids(List<String> ids, int next, boolean isLast) {}

  /** A page of writes after a position, and a new reader for them, which must be closed. */
  private record Found(long after, Page page, Offsets offsets, LogReader reader) {

    Events upTo(long position, List<Event> events) {
      return new Events(events, offsets.offsetOf(position), offsets.offsetOf(page.newest()));
    }
  }

  /** Lets a live query cancel its wait. */
  public static final class Waiting {
    private volatile Promise<Void> there = Futures.promise();

    /** Ends the current wait. */
    public void cancel() {
      there.trySuccess(null);
    }
  }

  private static final int PAGE_RECORDS = 512;
  private static final int PAGE_BYTES = 1 << 20;

  private final ActorRef journal;
  private final EventCodec codec;
  private final EventAdapters adapters;
  private final ExecutionContext executor;
  private final Replay replay;

  /**
   * @param plugin the journal's plugin id; the journal is started if necessary
   * @param dispatcher the dispatcher on which events are read
   */
  public JournalReader(ExtendedActorSystem system, String plugin, String dispatcher) {
    this(
        system,
        PluginClient.journal(Persistence.get(system), plugin),
        PluginClient.adapters(Persistence.get(system), plugin),
        dispatcher);
  }

  JournalReader(
      ExtendedActorSystem system, ActorRef journal, EventAdapters adapters, String dispatcher) {
    this.journal = journal;
    this.adapters = adapters;
    this.codec = new EventCodec(system);
    this.executor = system.dispatchers().lookup(dispatcher);
    this.replay = new Replay(journal, codec, executor);
  }

  private <T> CompletionStage<T> ask(Function<Promise<T>, Command> request) {
    return Committer.request(journal, ActorRef.noSender(), request);
  }

  private <T> CompletionStage<T> query(Committer.Query<T> query) {
    return ask(answer -> new Command.Ask<>(query, answer));
  }

  /** Erases an id; see {@code JournalStore.erase}. */
  public CompletionStage<Done> erase(String persistenceId) {
    return ask(done -> new Command.Erase(persistenceId, done));
  }

  /** Rewrites all files; see {@code JournalStore.startCompaction}. */
  public CompletionStage<Done> compact() {
    return ask(Command.Compact::new);
  }

  /** Returns an offset that no stored event follows. */
  public CompletionStage<Long> newest() {
    return query(store -> store.offsets().offsetOf(store.log().end() - 1));
  }

  /** Returns the tags of the id's first event that is not deleted; none if it has no such event. */
  CompletionStage<List<String>> firstTags(String persistenceId) {
    return query(
        store -> {
          long[] found = store.addresses(persistenceId, 0, Long.MAX_VALUE, 1);
          if (found.length == 0) {
            return List.of();
          }
          try (LogReader reader = store.newReader()) {
            var write = (JournalRecord.Write) JournalRecord.decode(reader.read(found[0]));
            return EventCodec.tags(persistenceId, write.first(), write.events().getFirst());
          }
        });
  }

  /** Returns the offset that queries by tag and slice give an event, if it exists. */
  public CompletionStage<Optional<Long>> offsetOf(String persistenceId, long sequenceNr) {
    return query(
        store -> {
          long[] found = store.addresses(persistenceId, sequenceNr, sequenceNr, 1);
          if (found.length == 0) {
            return Optional.empty();
          }
          try (LogReader reader = store.newReader()) {
            var write = (OfWrite) JournalRecord.decodeHead(reader.read(found[0]));
            long first = write.position() == OfWrite.HERE ? found[0] : write.position();
            return Optional.of(store.offsets().offsetOf(first + sequenceNr - write.first()));
          }
        });
  }

  /** Returns the highest sequence number ever written, or 0 for an unknown id. */
  public CompletionStage<Long> highest(String persistenceId) {
    return ask(answer -> new Command.Highest(persistenceId, answer));
  }

  /** Returns the ids in up to {@code max} slots, in order of creation. The first slot is 0. */
  public CompletionStage<Ids> ids(int from, int max) {
    return query(
        store -> {
          int next = Math.min(store.idSlots(), from + max);
          return new Ids(store.ids(from, max), next, next == store.idSlots());
        });
  }

  /** Returns a limited number of an id's events, in order. */
  public CompletionStage<OfId> events(String persistenceId, long from, long to, int max) {
    var events = new ArrayList<PersistentRepr>();
    long[] next = {from};
    var done =
        replay.run(
            new Replay.Range(persistenceId, from, to, max, PAGE_BYTES),
            event -> {
              next[0] = event.sequenceNr() + 1;
              Event.adapted(adapters, event.sequenceNr(), event)
                  .forEach(it -> events.add(it.event()));
            });
    return FutureConverters.asJava(done).thenApply(all -> new OfId(events, next[0]));
  }

  /** Returns the next selected events after an offset, in write order. */
  public CompletionStage<Events> events(long after, Selection selection) {
    return find(after, selection, -1);
  }

  private CompletionStage<Events> find(long after, Selection selection, long lost) {
    Promise<Found> where = Futures.promise();
    Committer.Query<Found> query =
        store -> {
          long position = store.positionOf(after);
          return new Found(
              position,
              store.page(position, selection, PAGE_RECORDS),
              store.offsets(),
              store.newReader());
        };
    journal.tell(new Command.Ask<>(query, where), ActorRef.noSender());
    return FutureConverters.asJava(
            where.future().map(found -> read(found, after, selection, lost), executor))
        .thenCompose(Function.identity());
  }

  private CompletionStage<Events> read(Found found, long after, Selection selection, long lost) {
    var events = new ArrayList<Event>();
    long bytes = 0;
    try (LogReader reader = found.reader()) {
      for (Page.Place place : found.page().places()) {
        var soFar = found.upTo(place.position() - 1, events);
        if (bytes > PAGE_BYTES) {
          return completedStage(soFar);
        }
        try {
          ByteBuffer record = reader.read(place.address());
          bytes += record.remaining();
          if (JournalRecord.decode(record) instanceof JournalRecord.Write write) {
            take(write, place, found, selection, events);
          }
        } catch (UnknownOffsetException moved) {
          if (!events.isEmpty()) {
            return completedStage(soFar);
          }
          if (place.address() == lost) {
            throw moved;
          }
          return find(after, selection, place.address());
        }
      }
    } catch (IOException | RuntimeException failure) {
      return CompletableFuture.failedStage(failure);
    }
    return completedStage(found.upTo(found.page().seenTo(), events));
  }

  private void take(
      JournalRecord.Write write,
      Page.Place place,
      Found found,
      Selection selection,
      List<Event> events) {
    String id = write.persistenceId();
    for (int i = 0; i < write.events().size(); i++) {
      long sequenceNr = write.first() + i;
      long position = place.position() + i;
      byte[] bytes = write.events().get(i);
      if (position > found.after()
          && sequenceNr > place.deletedTo()
          && selection.has(id, EventCodec.tags(id, sequenceNr, bytes))) {
        long offset = found.offsets().offsetOf(position);
        events.addAll(
            Event.adapted(adapters, offset, codec.decodeOfAnyBuild(id, sequenceNr, bytes)));
      }
    }
  }

  /** Keeps the events after this offset for a consumer, even if they are deleted. */
  public CompletionStage<Done> seen(String consumer, long offset) {
    return query(
        store -> {
          store.seen(consumer, store.positionOf(offset));
          return Done.getInstance();
        });
  }

  /** Unregisters a consumer. */
  public CompletionStage<Done> forget(String consumer) {
    return query(
        store -> {
          store.forget(consumer);
          return Done.getInstance();
        });
  }

  /** Completes when there is another event of this id, or the query was cancelled. */
  public CompletionStage<Void> awaitEvent(String persistenceId, long after, Waiting waiting) {
    return await(new Awaited.OfId(persistenceId, after), waiting);
  }

  /** Completes when a selected event follows this offset, or the query was cancelled. */
  public CompletionStage<Void> awaitEvent(long after, Selection selection, Waiting waiting) {
    return await(new Awaited.OfAll(selection, after), waiting);
  }

  /** Completes when this slot holds an id, or the query was cancelled. */
  public CompletionStage<Void> awaitId(int number, Waiting waiting) {
    return await(new Awaited.NewId(number), waiting);
  }

  private CompletionStage<Void> await(Awaited awaited, Waiting waiting) {
    Promise<Void> there = Futures.promise();
    waiting.there = there;
    journal.tell(new Command.Await(awaited, there), ActorRef.noSender());
    return FutureConverters.asJava(there.future());
  }
}
