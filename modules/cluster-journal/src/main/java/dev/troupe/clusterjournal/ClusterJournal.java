package dev.troupe.clusterjournal;

import dev.troupe.clusterjournal.Journal.Append;
import dev.troupe.clusterjournal.Journal.DeleteEvents;
import dev.troupe.clusterjournal.Journal.Done;
import dev.troupe.clusterjournal.Journal.Event;
import dev.troupe.clusterjournal.Journal.Page;
import dev.troupe.clusterjournal.Journal.ReadEvents;
import dev.troupe.journal.EventCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/** The journal plugin {@code troupe.cluster-journal}: serializes, and asks the groups. */
public final class ClusterJournal extends AsyncWriteJournal {

  private static final int MOST_ID = 512;

  private final EventCodec codec = new EventCodec((ExtendedActorSystem) context().system());
  private final JournalGroups groups = JournalGroups.in(Adapter.toTyped(context().system()));
  private final int most = groups.mostBytes();

  /**
   * What is written together comes from one actor; a part of it is sent when there is no more room.
   */
  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    List<Optional<Exception>> results = new ArrayList<>();
    CompletionStage<Object> done = CompletableFuture.completedStage(null);
    var gathered = new ArrayList<Event>();
    String id = "";
    int bytes = 0;
    for (AtomicWrite write : writes) {
      List<Event> events;
      try {
        events = events(write);
        results.add(Optional.empty());
      } catch (Exception refused) {
        results.add(Optional.of(refused));
        continue;
      }
      int size = events.stream().mapToInt(event -> event.bytes().length).sum();
      if (!gathered.isEmpty() && (bytes + size > most || !id.equals(write.persistenceId()))) {
        done = then(done, id, List.copyOf(gathered));
        gathered.clear();
        bytes = 0;
      }
      id = write.persistenceId();
      gathered.addAll(events);
      bytes += size;
    }
    if (!gathered.isEmpty()) {
      done = then(done, id, gathered);
    }
    return FutureConverters.asScala(done.thenApply(all -> results));
  }

  private List<Event> events(AtomicWrite write) {
    var events = new ArrayList<Event>();
    long now = groups.now();
    int bytes = 0;
    for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
      byte[] encoded = codec.encode(event.withTimestamp(now));
      var tags = EventCodec.tags(write.persistenceId(), event.sequenceNr(), encoded);
      events.add(new Event(event.sequenceNr(), tags, encoded));
      bytes += encoded.length;
    }
    if (write.persistenceId().length() > MOST_ID) {
      throw new IllegalArgumentException(tooLong(write.persistenceId()));
    }
    if (bytes > most) {
      throw new IllegalArgumentException(
          "event %d of %s, with those that it is written with, has %d bytes, and can have %d: raise troupe.replicated-log.max-command-bytes, which must fit into a frame of remoting"
              .formatted(write.lowestSequenceNr(), write.persistenceId(), bytes, most));
    }
    return events;
  }

  static String tooLong(String id) {
    return "a persistence id of %d characters: use at most %d".formatted(id.length(), MOST_ID);
  }

  private CompletionStage<Object> then(
      CompletionStage<Object> before, String id, List<Event> events) {
    long writer = groups.claims().writer(id);
    return before.thenCompose(any -> change(id, new Append(id, writer, events)));
  }

  private CompletionStage<Object> change(String id, Journal.Change change) {
    return groups.change(id, change).thenApply(answer -> done(id, answer));
  }

  static Object done(String id, Object answer) {
    if (!(answer instanceof Done)) {
      throw new IllegalStateException(
          "%s was started anew since, here or on another node: this one writes nothing any more"
              .formatted(id));
    }
    return answer;
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long upTo) {
    var deletion = new DeleteEvents(id, groups.claims().writer(id), upTo);
    return FutureConverters.asScala(change(id, deletion).thenApply(done -> null));
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    return FutureConverters.asScala(
        groups.claims().beforeEvents(id, sender()).thenApply(Journal.Claimed::highest));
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
