package dev.troupe.scenarios.clustering;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeContext;
import java.sql.SQLException;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** A sharded entity that loads its count from the database when it starts. */
final class Counter {

  static final EntityTypeKey<Message> KEY = EntityTypeKey.create(Message.class, "counter");

  private static final Duration PACE_OF_SAVING = Duration.ofSeconds(1);

  sealed interface Message {}

  /**
   * @param begun the time of the request, on the caller's clock
   */
  record Add(long begun, ActorRef<Added> replyTo) implements Message, Wire {}

  record Added(String counter, long begun, long count) implements Wire {}

  private record Save() implements Message {}

  private final NodeContext node;
  private final Counts counts;
  private final String name;
  private final boolean isSavedFirst;
  private final long since;
  private long saved;
  private long count;

  /**
   * @param isSavedFirst whether an increment is saved before it is acknowledged, or only once per
   *     second
   */
  static void start(ActorSystem<?> system, NodeContext node, Counts counts, boolean isSavedFirst) {
    ClusterSharding.get(system)
        .init(
            Entity.of(KEY, entity -> create(node, counts, entity.getEntityId(), isSavedFirst))
                .withEntityProps(DispatcherSelector.blocking()));
  }

  private static Behavior<Message> create(
      NodeContext node, Counts counts, String name, boolean isSavedFirst) {
    return Behaviors.withTimers(
        timers -> {
          if (!isSavedFirst) {
            timers.startTimerWithFixedDelay(new Save(), PACE_OF_SAVING);
          }
          return Behaviors.receiveMessage(new Counter(node, counts, name, isSavedFirst)::receive);
        });
  }

  private Counter(NodeContext node, Counts counts, String name, boolean isSavedFirst)
      throws SQLException {
    this.node = node;
    this.counts = counts;
    this.name = name;
    this.isSavedFirst = isSavedFirst;
    this.since = node.monotonic().nanos();
    this.saved = counts.read(name);
    this.count = saved;
  }

  /** Stops if another instance has changed the count; the next message starts it again. */
  private Behavior<Message> receive(Message message) throws SQLException {
    switch (message) {
      case Add(long begun, var replyTo) -> {
        count++;
        if (isSavedFirst && !save()) {
          return Behaviors.stopped();
        }
        node.trace().emit("signed", "of", name, "since", since);
        replyTo.tell(new Added(name, begun, count));
      }
      case Save save -> {
        if (!save()) {
          return Behaviors.stopped();
        }
      }
    }
    return Behaviors.same();
  }

  private boolean save() throws SQLException {
    boolean isMine = counts.replace(name, saved, count);
    saved = count;
    return isMine;
  }
}
