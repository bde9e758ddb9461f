package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Append;
import dev.troupe.clusterjournal.Journal.DeleteEvents;
import dev.troupe.clusterjournal.Journal.Event;
import dev.troupe.clusterjournal.Journal.Highest;
import dev.troupe.clusterjournal.Journal.Page;
import dev.troupe.clusterjournal.Journal.ReadEvents;
import dev.troupe.clusterjournal.Journal.ReadHighest;
import dev.troupe.journal.EventCodec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/**
 * The journal plugin {@code troupe.cluster-journal}. It serializes events and sends them to the
 * group of their persistence id.
 */
public final class ClusterJournal extends AsyncWriteJournal {

  private static final int MAX_ID_LENGTH = 512;

  private final EventCodec codec = new EventCodec((ExtendedActorSystem) context().system());
  private final JournalGroups groups = JournalGroups.in(Adapter.toTyped(context().system()));
  private final int maxBytes = groups.maxBytes();

  /** The actor whose request is being handled. The plugin API does not pass it on. */
  private ActorRef requester;

  @Override
  public void preStart() {
    groups.claims().register(self());
  }

  @Override
  public void postStop() {
    groups.claims().unregister(self());
  }

  @Override
  public void aroundReceive(PartialFunction<Object, BoxedUnit> receive, Object message) {
    switch (message) {
      case Claims.Drain drain -> {
        drain.forward();
        return;
      }
      case JournalProtocol.WriteMessages it -> requester = it.persistentActor();
      case JournalProtocol.ReplayMessages it -> requester = it.persistentActor();
      case JournalProtocol.DeleteMessagesTo it -> requester = it.persistentActor();
      default -> requester = sender();
    }
    super.aroundReceive(receive, message);
  }

  /** Packs the writes into as few commands as possible, and sends those one after the other. */
  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    List<Optional<Exception>> results = new ArrayList<>();
    var commands = new LinkedHashMap<String, List<List<Event>>>();
    int bytes = 0;
    String lastId = null;
    for (AtomicWrite write : writes) {
      List<Event> events;
      try {
        events = encode(write);
        results.add(Optional.empty());
      } catch (Exception rejected) {
        results.add(Optional.of(rejected));
        continue;
      }
      var ofId = commands.computeIfAbsent(write.persistenceId(), id -> new ArrayList<>());
      int size = maxEncodedBytes(events);
      if (bytes + size > maxBytes || !write.persistenceId().equals(lastId)) {
        ofId.add(new ArrayList<>());
        bytes = 0;
      }
      ofId.getLast().addAll(events);
      bytes += size;
      lastId = write.persistenceId();
    }
    CompletionStage<Object> done = CompletableFuture.completedStage(null);
    for (var ofId : commands.entrySet()) {
      done = done.thenCombine(write(ofId.getKey(), ofId.getValue()), (before, next) -> next);
    }
    return FutureConverters.asScala(done.thenApply(all -> results));
  }

  private static int maxEncodedBytes(List<Event> events) {
    return events.stream().mapToInt(Event::maxEncodedBytes).sum();
  }

  /** Throws if the write has to be rejected. */
  private List<Event> encode(AtomicWrite write) {
    String id = write.persistenceId();
    if (id.length() > MAX_ID_LENGTH) {
      throw new IllegalArgumentException(tooLong(id));
    }
    var events = new ArrayList<Event>();
    long now = groups.now();
    for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
      byte[] encoded = codec.encode(event.withTimestamp(now));
      var tags = EventCodec.tags(id, event.sequenceNr(), encoded);
      events.add(new Event(event.sequenceNr(), tags, encoded));
    }
    if (maxEncodedBytes(events) > maxBytes) {
      String what = "the atomic write of %s from event %d".formatted(id, write.lowestSequenceNr());
      int payload = events.stream().mapToInt(event -> event.bytes().length).sum();
      if (payload > maxBytes) {
        throw ClusterJournalSettings.tooLarge(what, payload, maxBytes);
      }
      int command = Journal.CODEC.bytes(new Append(id, Long.MAX_VALUE, events)).length;
      if (command > groups.maxCommandBytes()) {
        throw ClusterJournalSettings.tooLarge(what, command, groups.maxCommandBytes());
      }
    }
    return events;
  }

  static String tooLong(String id) {
    return "the persistence id has %d characters: use at most %d"
        .formatted(id.length(), MAX_ID_LENGTH);
  }

  private CompletionStage<Object> write(String id, List<List<Event>> commands) {
    long last = commands.getLast().getLast().number();
    return groups
        .claims()
        .find(id, requester)
        .map(claim -> claim.write(last, writer -> append(id, writer, commands)))
        .orElseGet(() -> append(id, Claims.NOBODY, commands));
  }

  private CompletionStage<Object> append(String id, long writer, List<List<Event>> commands) {
    CompletionStage<Object> done = CompletableFuture.completedStage(null);
    for (List<Event> events : commands) {
      done = done.thenCompose(before -> groups.write(id, new Append(id, writer, events)));
    }
    return done;
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long upTo) {
    CompletionStage<Object> deleted =
        groups
            .claims()
            .find(id, requester)
            .map(claim -> claim.deleteEvents(upTo, deletion -> groups.write(id, deletion)))
            .orElseGet(() -> deleteUnclaimed(id, upTo));
    return FutureConverters.asScala(deleted.thenApply(done -> null));
  }

  /** Bounds the deletion as {@link ActorClaim#deleteEvents} does. */
  private CompletionStage<Object> deleteUnclaimed(String id, long upTo) {
    return groups
        .read(id, new ReadHighest(id), Highest.class)
        .thenApply(highest -> new DeleteEvents(id, Claims.NOBODY, Math.min(upTo, highest.number())))
        .thenCompose(deletion -> groups.write(id, deletion));
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    return FutureConverters.asScala(
        groups.claims().beforeEvents(id, requester).thenApply(Journal.Claimed::highest));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String id, long from, long to, long most, Consumer<PersistentRepr> replay) {
    return FutureConverters.asScala(replay(id, from, to, most, replay));
  }

  private CompletionStage<Void> replay(
      String id, long from, long to, long most, Consumer<PersistentRepr> replay) {
    if (from > to || most <= 0) {
      return CompletableFuture.completedStage(null);
    }
    return groups
        .readClaimed(id, new ReadEvents(id, from, to), Page.class)
        .thenCompose(
            page -> {
              long left = most;
              for (Event event : page.events()) {
                if (left-- > 0) {
                  replay.accept(codec.decode(id, event.number(), event.bytes()));
                }
              }
              return page.isLast()
                  ? CompletableFuture.completedStage(null)
                  : replay(id, page.events().getLast().number() + 1, to, left, replay);
            });
  }
}
