package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink.Delivery;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;

/**
 * A durable log that contains each delivered message once, in order per key. Consumers read its
 * {@link Message}s from any offset with the journal's {@code eventsByTag(name, offset)}. Messages
 * are never deleted.
 *
 * <p>The topic keeps the last sequence number and the latest timestamp of every key in memory. A
 * message that exceeds neither is a duplicate. One with an old sequence number but a later
 * timestamp is new: its sender has lost its journal, or restored it from a backup.
 */
public final class Topic {

  private static final int SNAPSHOT_EVERY = 1000;

  /**
   * The snapshot.
   *
   * @param timestamps absent in version 1
   */
  record Last(SortedMap<String, Long> sequences, SortedMap<String, Instant> timestamps)
      implements Wire {

    Last {
      timestamps = timestamps == null ? new TreeMap<>() : timestamps;
    }
  }

  /** How far one key has got. */
  private record Position(long sequence, Optional<Instant> latest) {

    static final Position START = new Position(0, Optional.empty());

    boolean isBefore(Message message) {
      return message.sequence() > sequence || latest.filter(message.at()::isAfter).isPresent();
    }

    Position after(Message message) {
      Instant at = latest.filter(message.at()::isBefore).orElse(message.at());
      return new Position(message.sequence(), Optional.of(at));
    }
  }

  private static final class Snapshots implements SnapshotAdapter<SortedMap<String, Position>> {
    @Override
    public Object toJournal(SortedMap<String, Position> positions) {
      var last = new Last(new TreeMap<>(), new TreeMap<>());
      positions.forEach(
          (key, position) -> {
            last.sequences().put(key, position.sequence());
            position.latest().ifPresent(at -> last.timestamps().put(key, at));
          });
      return last;
    }

    @Override
    public SortedMap<String, Position> fromJournal(Object from) {
      var last = (Last) from;
      var positions = new TreeMap<String, Position>();
      last.sequences()
          .forEach(
              (key, sequence) ->
                  positions.put(
                      key,
                      new Position(sequence, Optional.ofNullable(last.timestamps().get(key)))));
      return positions;
    }
  }

  private Topic() {}

  /**
   * Creates the topic's actor; run one per topic and journal. While the disk is full it
   * acknowledges nothing, but keeps running.
   */
  public static Behavior<Delivery> create(String name) {
    return Behaviors.supervise(Behaviors.<Delivery>setup(context -> new Writer(context, name)))
        .onFailure(
            EventRejectedException.class, SupervisorStrategy.restart().withLoggingEnabled(false));
  }

  /** Persists, in batches, the deliveries that arrived during the previous write. */
  private static final class Writer
      extends PersistentActor<Delivery, Message, SortedMap<String, Position>> {

    private final String name;
    private final GroupCommit<Message, SortedMap<String, Position>> batch;

    Writer(ActorContext<Delivery> context, String name) {
      super(PersistenceId.of("topic", name), context, SNAPSHOT_EVERY);
      this.name = name;
      this.batch = new GroupCommit<>(context, Effect(), Writer::advance);
    }

    /** Subscribers read the events. */
    @Override
    protected boolean keepsEvents() {
      return true;
    }

    @Override
    public SortedMap<String, Position> emptyState() {
      return new TreeMap<>();
    }

    @Override
    public CommandHandler<Delivery, Message, SortedMap<String, Position>> commandHandler() {
      return batch.commandHandler(
          (positions, delivery) -> {
            Message message = delivery.message();
            boolean isNew = positions.getOrDefault(message.key(), Position.START).isBefore(message);
            var write = isNew ? Effect().persist(message) : Effect().none();
            return write.thenReply(delivery.replyTo(), durable -> new Taken());
          });
    }

    @Override
    protected EventHandler<SortedMap<String, Position>, Message> applyEvent() {
      return batch.eventHandler();
    }

    private static SortedMap<String, Position> advance(
        SortedMap<String, Position> positions, Message message) {
      Position before = positions.getOrDefault(message.key(), Position.START);
      positions.put(message.key(), before.after(message));
      return positions;
    }

    @Override
    public SnapshotAdapter<SortedMap<String, Position>> snapshotAdapter() {
      return new Snapshots();
    }

    @Override
    public Set<String> tagsFor(Message message) {
      return Collections.singleton(name);
    }
  }
}
