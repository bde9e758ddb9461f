package dev.troupe.transactions.outbox;

import dev.troupe.core.Wire;
import dev.troupe.core.effects.GroupCommit;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.transactions.outbox.Receipt.Taken;
import dev.troupe.transactions.outbox.Sink.Delivery;
import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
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
   * The state, and its snapshot: how far each key has got. Mutable.
   *
   * @param timestamps absent in version 1
   */
  record Last(SortedMap<String, Long> sequences, SortedMap<String, Instant> timestamps)
      implements Wire {

    Last {
      timestamps = timestamps == null ? new TreeMap<>() : timestamps;
    }

    boolean precedes(Message message) {
      Instant latest = timestamps.getOrDefault(message.key(), Instant.MAX);
      return message.sequence() > sequences.getOrDefault(message.key(), 0L)
          || message.at().isAfter(latest);
    }

    Last advance(Message message) {
      sequences.put(message.key(), message.sequence());
      timestamps.merge(message.key(), message.at(), BinaryOperator.maxBy(Instant::compareTo));
      return this;
    }

    Last copy() {
      return new Last(new TreeMap<>(sequences), new TreeMap<>(timestamps));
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
  private static final class Writer extends PersistentActor<Delivery, Message, Last> {

    private final String name;
    private final GroupCommit<Message, Last> batch;

    Writer(ActorContext<Delivery> context, String name) {
      super(PersistenceId.of("topic", name), context, SNAPSHOT_EVERY);
      this.name = name;
      this.batch = new GroupCommit<>(context, Effect(), Last::advance);
    }

    /** Subscribers read the events. */
    @Override
    protected boolean keepsEvents() {
      return true;
    }

    @Override
    public Last emptyState() {
      return new Last(new TreeMap<>(), new TreeMap<>());
    }

    @Override
    public CommandHandler<Delivery, Message, Last> commandHandler() {
      return batch.commandHandler(
          (last, delivery) -> {
            Message message = delivery.message();
            var write = last.precedes(message) ? Effect().persist(message) : Effect().none();
            return write.thenReply(delivery.replyTo(), durable -> new Taken());
          });
    }

    @Override
    protected EventHandler<Last, Message> applyEvent() {
      return batch.eventHandler();
    }

    @Override
    public SnapshotAdapter<Last> snapshotAdapter() {
      return snapshotsAs(Last.class, Last::copy, Last::copy);
    }

    @Override
    public Set<String> tagsFor(Message message) {
      return Collections.singleton(name);
    }
  }
}
