package dev.troupe.node.orders;

import dev.troupe.core.Wire;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.demos.StartupCheck;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Records the owner nodes of the shop's orders and services, and fails if the settings omit one.
 * Data does not move between nodes, so requests would otherwise go to a node that knows nothing of
 * it.
 */
public final class HomesKeeper
    extends EventSourcedBehavior<
        HomesKeeper.Check, HomesKeeper.Settled, Optional<HomesKeeper.Settled>> {

  record Check() {}

  /**
   * The owner nodes of the shop.
   *
   * @param orders the owners of orders; their order determines each client's owner
   * @param services the owner of each service
   * @param former earlier lists of the owners of orders; absent in version 1
   */
  record Settled(List<NodeId> orders, SortedMap<String, NodeId> services, List<List<NodeId>> former)
      implements Wire {

    Settled {
      former = former == null ? List.of() : List.copyOf(former);
    }

    static Settled of(ShopSettings shop) {
      var lists = shop.orders().lists();
      return new Settled(lists.getLast(), shop.services(), lists.subList(0, lists.size() - 1));
    }

    List<List<NodeId>> lists() {
      return Stream.concat(former.stream(), Stream.of(orders)).toList();
    }

    /** Returns whether all earlier data is still reachable. A new service has no data yet. */
    boolean finds(Settled before) {
      return Collections.indexOfSubList(lists(), before.lists()) == 0
          && services.entrySet().containsAll(before.services.entrySet());
    }

    @Override
    public String toString() {
      return "troupe.orders.owners = %s, former-owners = %s and troupe.saga.owners = %s"
          .formatted(orders, former, services);
    }
  }

  private final Settled now;
  private final Runnable fits;

  /** Creates the check for a node that owns no orders. */
  public static Behavior<?> create(NodeId self, ShopSettings shop) {
    return create(self, shop, () -> {});
  }

  /**
   * Creates the check for a node that owns orders, and starts {@code orders} once it has passed.
   */
  public static Behavior<?> before(Behavior<?> orders, NodeId self, ShopSettings shop) {
    return StartupCheck.before(
        context -> context.watch(context.spawn(orders, "orders")),
        fits -> create(self, shop, fits));
  }

  private static Behavior<Check> create(NodeId self, ShopSettings shop, Runnable fits) {
    return Behaviors.setup(
        context -> {
          context.getSelf().tell(new Check());
          return new HomesKeeper(self, Settled.of(shop), fits);
        });
  }

  private HomesKeeper(NodeId self, Settled now, Runnable fits) {
    super(PersistenceId.of("shop-homes", self.name()));
    this.now = now;
    this.fits = fits;
  }

  /** Empty on a new node, and on one whose release did not record owners. */
  @Override
  public Optional<Settled> emptyState() {
    return Optional.empty();
  }

  @Override
  public EventHandler<Optional<Settled>, Settled> eventHandler() {
    return (before, settled) -> Optional.of(settled);
  }

  @Override
  public CommandHandler<Check, Settled, Optional<Settled>> commandHandler() {
    return (stored, check) -> {
      if (stored.filter(now::equals).isPresent()) {
        return Effect().none().thenRun(same -> fits.run());
      }
      if (stored.filter(before -> !now.finds(before)).isPresent()) {
        throw new SettingsException(
            "%s, but the data of this shop was stored with %s, and cannot move: set the owners back, or, to change the owners of orchestrated orders, set troupe.orders.former-owners = %s"
                .formatted(now, stored.get(), stored.get().lists()));
      }
      return Effect().persist(now).thenRun(settled -> fits.run());
    };
  }
}
