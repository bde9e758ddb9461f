package dev.troupe.scenarios.store;

import dev.troupe.node.StoreRole.Parts;
import dev.troupe.replication.store.HealthFeed;
import dev.troupe.replication.store.Hinting;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreKeeper;
import dev.troupe.scenarios.stage.Children;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A store without hinted handoff: a replica never receives a write that it missed. */
final class StoreWithoutHints {

  private StoreWithoutHints() {}

  static Behavior<Store.Command> create(Parts parts) {
    return Behaviors.setup(
        context -> {
          var self = context.getSelf();
          if (parts.health()) {
            Children.watched(
                context,
                HealthFeed.create(
                    parts.node(),
                    away -> self.tell(new Store.Away(away)),
                    back -> self.tell(new Store.Back(back))),
                "health");
          }
          return StoreKeeper.create(parts.node(), parts.settings(), Hinting.none());
        });
  }
}
