package dev.troupe.replication.store;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.retention.Plugins;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.replication.partition.Homes;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;

/**
 * Persists the ring for which this node has stored its keys. With a fixed ring it fails if the
 * settings name another one, because keys would be looked up on the wrong nodes. With an agreed
 * ring it persists the epochs that this node has adopted, so that it keeps rejecting older ones
 * after a restart.
 */
final class RingKeeper
    extends PersistentActor<RingKeeper.Command, RingKeeper.Event, RingKeeper.Known> {

  sealed interface Command {}

  record Check() implements Command {}

  /**
   * @param then runs when the change is persisted
   */
  record Adopt(SortedMap<Integer, Homes> changed, Runnable then) implements Command {}

  sealed interface Event extends Wire {}

  /** The ring with which this node first started. */
  record Settled(Ring ring) implements Event {}

  /** These partitions have new replicas. */
  record Adopted(SortedMap<Integer, String> homes) implements Event {}

  /**
   * @param settled empty on a new node, or one from a version that did not persist the ring
   * @param moved the changes adopted since
   */
  record Known(Optional<Ring> settled, SortedMap<Integer, Homes> moved) {}

  private final NodeId self;
  private final Ring ring;
  private final boolean isFixed;
  private final Consumer<Known> fits;

  /**
   * @param isFixed whether the ring must equal the persisted one
   * @param fits runs when the ring is accepted, so that replicas may start
   */
  RingKeeper(
      ActorContext<Command> context,
      NodeId self,
      Ring ring,
      boolean isFixed,
      Plugins plugins,
      Consumer<Known> fits) {
    super(idOf(self), context, NO_SNAPSHOTS, plugins);
    this.self = self;
    this.ring = ring;
    this.isFixed = isFixed;
    this.fits = fits;
    context.getSelf().tell(new Check());
  }

  static PersistenceId idOf(NodeId node) {
    return PersistenceId.of("store", node.name());
  }

  @Override
  public Known emptyState() {
    return new Known(Optional.empty(), new TreeMap<>());
  }

  @Override
  protected EventHandler<Known, Event> applyEvent() {
    return (before, event) ->
        switch (event) {
          case Settled(var now) -> new Known(Optional.of(now), before.moved());
          case Adopted(var homes) -> {
            var moved = new TreeMap<>(before.moved());
            homes.forEach((partition, text) -> moved.put(partition, Homes.parse(text)));
            yield new Known(before.settled(), moved);
          }
        };
  }

  @Override
  public CommandHandler<Command, Event, Known> commandHandler() {
    return (known, command) ->
        switch (command) {
          case Check check -> check(known);
          case Adopt(var changed, var then) -> {
            var texts = new TreeMap<Integer, String>();
            changed.forEach((partition, homes) -> texts.put(partition, homes.text()));
            yield Effect().persist((Event) new Adopted(texts)).thenRun(now -> then.run());
          }
        };
  }

  private org.apache.pekko.persistence.typed.javadsl.Effect<Event, Known> check(Known known) {
    if (isFixed && !known.moved().isEmpty()) {
      throw new SettingsException(
          "%s has stored its keys for an agreed ring, which cannot become a fixed one: set troupe.store.ring = agreed again"
              .formatted(self));
    }
    if (known.settled().isEmpty()) {
      return Effect().persist((Event) new Settled(ring)).thenRun(fits::accept);
    }
    Ring stored = known.settled().get();
    if (isFixed && !stored.equals(ring)) {
      throw new SettingsException(
          "troupe.store gives %s a ring of %s, but its keys were stored for a ring of %s: set nodes, partitions and replication-factor back to those. With troupe node, you can instead set troupe.store.ring = agreed to move the keys"
              .formatted(self, describe(ring), describe(stored)));
    }
    if (stored.partitions() != ring.partitions() || stored.copies() != ring.copies()) {
      throw new SettingsException(
          "troupe.store gives %s a ring of %s, but its keys were stored for a ring of %s: only the nodes can change, so set partitions and replication-factor back"
              .formatted(self, describe(ring), describe(stored)));
    }
    return Effect().none().thenRun(fits::accept);
  }

  /** It receives one check, and then one change at a time. */
  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(10);
  }

  private static String describe(Ring ring) {
    return "nodes = %s, partitions = %d, replication-factor = %d"
        .formatted(ring.nodes(), ring.partitions(), ring.copies());
  }
}
