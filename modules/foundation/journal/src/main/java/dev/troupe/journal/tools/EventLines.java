package dev.troupe.journal.tools;

import dev.troupe.journal.EventCodec;
import dev.troupe.journal.store.StoredEvent;
import dev.troupe.pekko.PluginClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentLastSequenceNumberByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Reads the lines of {@code troupe log export} from any Pekko journal, and writes them into any
 * other. The ActorSystem needs the journal's plugin and the events' serializers.
 *
 * <p>The lines hold events only. Queries do not report tags, writer ids, or which events were
 * written atomically. To move actors to another journal, use {@link JournalMigration}, which also
 * copies snapshots and verifies the result.
 *
 * <p>It refuses to write an id whose first events are deleted.
 */
public final class EventLines {

  private EventLines() {}

  /**
   * Returns the lines of all current events, id by id. Stop all writers first. Fails at an id whose
   * events are all deleted if the journal cannot report its highest sequence number.
   */
  public static <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery>
      Source<String, NotUsed> from(J journal, ClassicActorSystemProvider system) {
    var codec = new EventCodec((ExtendedActorSystem) system.classicSystem());
    return journal
        .currentPersistenceIds()
        .flatMapConcat(
            id ->
                journal
                    .currentEventsByPersistenceId(id, 1, Long.MAX_VALUE)
                    .zipWithIndex()
                    .mapConcat(event -> lines(event.first(), event.second() == 0, codec))
                    .orElse(allDeleted(journal, id)));
  }

  private static Source<String, NotUsed> allDeleted(ReadJournal journal, String id) {
    return Source.lazyCompletionStage(
            () -> {
              if (journal instanceof CurrentLastSequenceNumberByPersistenceIdQuery query) {
                return query.currentLastSequenceNumberByPersistenceId(id);
              }
              throw needsMigration(id);
            })
        .mapConcat(
            highest -> highest.map(to -> new EventLine.Deleted(id, to).toJson()).stream().toList());
  }

  private static IllegalStateException needsMigration(String id) {
    return new IllegalStateException(
        "the first events of %s are deleted, so a copy of its events alone would lose its state. Use JournalMigration, which copies snapshots too"
            .formatted(id));
  }

  private static List<String> lines(EventEnvelope envelope, boolean isFirst, EventCodec codec)
      throws IOException {
    String id = envelope.persistenceId();
    long sequenceNr = envelope.sequenceNr();
    PersistentRepr event =
        PersistentRepr.apply(envelope.event(), sequenceNr, id, "", false, ActorRef.noSender(), "")
            .withTimestamp(envelope.timestamp());
    if (envelope.eventMetadata().isDefined()) {
      event = event.withMetadata(envelope.eventMetadata().get());
    }
    List<String> lines = new ArrayList<>();
    if (isFirst && sequenceNr > 1) {
      lines.add(new EventLine.Deleted(id, sequenceNr - 1).toJson());
    }
    StoredEvent stored = StoredEvent.decode(codec.encode(event));
    lines.add(new EventLine.Event(id, sequenceNr, stored, false).toJson());
    return lines;
  }

  /**
   * Returns a sink that writes lines into a journal that has none of these events yet. Run it only
   * once. It stops at the first failure; earlier writes remain.
   *
   * <p>It fails with {@link IllegalStateException} at an id whose first events are deleted: the
   * actor would recover a wrong state without its snapshot.
   *
   * @param plugin the journal's plugin id
   */
  public static Sink<String, CompletionStage<Done>> into(
      String plugin, ClassicActorSystemProvider system) {
    var classic = (ExtendedActorSystem) system.classicSystem();
    var codec = new EventCodec(classic);
    ActorRef journal = PluginClient.journal(Persistence.get(classic), plugin);
    var client = new PluginClient(classic);
    Set<String> started = new TreeSet<>();
    return Flow.of(String.class)
        .filter(line -> !line.isBlank())
        .map(EventLine::parse)
        .map(
            line -> {
              // After an id's first event, such a line only marks a gap.
              if (started.add(line.persistenceId()) && line instanceof EventLine.Deleted) {
                throw needsMigration(line.persistenceId());
              }
              return line;
            })
        .statefulMap(
            ArrayList<PersistentRepr>::new,
            (together, line) -> {
              if (!(line instanceof EventLine.Event event)) {
                return Pair.create(together, List.<PersistentRepr>of());
              }
              together.add(event(event, codec));
              return event.atomicWithNext()
                  ? Pair.create(together, List.<PersistentRepr>of())
                  : Pair.create(new ArrayList<>(), List.copyOf(together));
            },
            EventLines::checkIsWhole)
        .filter(together -> !together.isEmpty())
        .mapAsync(1, together -> client.write(journal, List.of(together)))
        .watchTermination((before, done) -> client.stopAfter(done))
        .toMat(Sink.ignore(), Keep.right());
  }

  private static Optional<List<PersistentRepr>> checkIsWhole(List<PersistentRepr> together) {
    if (!together.isEmpty()) {
      PersistentRepr last = together.getLast();
      throw new IllegalArgumentException(
          "the input ends inside an atomic write, after event %d of %s: it is truncated, so export it again"
              .formatted(last.sequenceNr(), last.persistenceId()));
    }
    return Optional.empty();
  }

  private static PersistentRepr event(EventLine.Event line, EventCodec codec) {
    var event = codec.decode(line.persistenceId(), line.sequenceNr(), line.event().encode());
    return EntityMigration.tagged(event, new TreeSet<>(line.event().tags()));
  }
}
