package dev.troupe.scenarios.store;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.node.StoreRole.Parts;
import dev.troupe.replication.antientropy.AntiEntropy;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.partition.Directory;
import dev.troupe.replication.partition.Sharing;
import dev.troupe.replication.store.HealthFeed;
import dev.troupe.replication.store.Hinting;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreKeeper;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A store without hinted handoff: a replica never receives a write that it missed. */
public final class StoreWithoutHints {

  /** Creates the anti-entropy actor. */
  interface Start {
    Behavior<AntiEntropy.Command> create(
        NodeContext node, Directory directory, AntiEntropySettings settings, Duration timeout);
  }

  private StoreWithoutHints() {}

  public static Behavior<Store.Command> create(Parts parts) {
    return Behaviors.setup(
        context -> {
          var self = context.getSelf();
          if (parts.health()) {
            Actors.spawnWatched(
                context,
                HealthFeed.create(
                    parts.node(),
                    away -> self.tell(new Store.Away(away)),
                    back -> self.tell(new Store.Back(back))),
                "health");
          }
          var ring = Sharing.fixed(parts.settings().ring().directory());
          return StoreKeeper.create(
              parts.node(), parts.settings(), Hinting.none(), ring, parts.plugins());
        });
  }

  /** Returns such a store whose replicas run anti-entropy. */
  static Behavior<Store.Command> withAntiEntropy(Parts parts, Start start) {
    return Behaviors.setup(
        context -> {
          var directory = parts.sharing().directory();
          var timeout = parts.settings().patience();
          var actor = start.create(parts.node(), directory, parts.antiEntropy(), timeout);
          Actors.spawnWatched(context, actor, "anti-entropy");
          return create(parts);
        });
  }
}
