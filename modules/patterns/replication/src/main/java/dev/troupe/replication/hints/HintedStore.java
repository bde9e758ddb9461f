package dev.troupe.replication.hints;

import dev.troupe.core.actor.Actors;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.antientropy.AntiEntropyKeeper;
import dev.troupe.replication.antientropy.AntiEntropySettings;
import dev.troupe.replication.antientropy.MarkedRepair;
import dev.troupe.replication.partition.Sharing;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.HealthFeed;
import dev.troupe.replication.store.Hinting;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreKeeper;
import dev.troupe.replication.store.StoreSettings;
import dev.troupe.replication.store.StoreStatus;
import dev.troupe.time.version.Siblings;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apiguardian.api.API;

/**
 * Starts a node's store, hinted handoff and anti-entropy, and connects them to each other and to
 * the failure detector. They use the default journal, which should be one on the node's own disk.
 */
public final class HintedStore {

  private HintedStore() {}

  /** Passes the store's hints on. */
  private record HintsOf(ActorRef<Hints.Command> handoff) implements Hinting {

    @Override
    public void hint(NodeId replica, String key, Siblings<Content> state, Runnable kept) {
      handoff.tell(new Hints.Keep(replica, key, state, kept));
    }

    @Override
    public void standIn(
        NodeId keeper, NodeId replica, String key, Siblings<Content> state, Runnable kept) {
      handoff.tell(new Hints.StandIn(keeper, replica, key, state, kept));
    }
  }

  /**
   * Creates a store with a fixed ring, and reads the anti-entropy settings from the configuration.
   *
   * @param health whether this node runs heartbeats
   */
  public static Behavior<Store.Command> create(
      NodeContext node, StoreSettings store, HintsSettings hints, boolean health) {
    return Behaviors.setup(
        context -> {
          var config = context.getSystem().settings().config();
          return create(node, store, hints, AntiEntropySettings.from(config), health);
        });
  }

  /**
   * Creates a store with a fixed ring. The actor accepts all commands of the store. It fails if any
   * of its parts does, and the node must then exit.
   *
   * @param health whether this node runs heartbeats. Without them, only timeouts reveal that a
   *     replica is unavailable
   */
  public static Behavior<Store.Command> create(
      NodeContext node,
      StoreSettings store,
      HintsSettings hints,
      AntiEntropySettings antiEntropy,
      boolean health) {
    var sharing = Sharing.fixed(store.ring().directory());
    return create(node, store, hints, antiEntropy, sharing, health);
  }

  /**
   * Creates a store whose ring may change.
   *
   * @param sharing how the nodes agree on the placement of partitions
   */
  public static Behavior<Store.Command> create(
      NodeContext node,
      StoreSettings store,
      HintsSettings hints,
      AntiEntropySettings antiEntropy,
      Sharing sharing,
      boolean health) {
    return create(node, store, hints, antiEntropy, sharing, health, Plugins.DEFAULT);
  }

  /** Creates a store that keeps its replicas and hints in these plugins. */
  @API(status = API.Status.INTERNAL)
  public static Behavior<Store.Command> create(
      NodeContext node,
      StoreSettings store,
      HintsSettings hints,
      AntiEntropySettings antiEntropy,
      Sharing sharing,
      boolean health,
      Plugins plugins) {
    var directory = sharing.directory();
    return Behaviors.setup(
        context -> {
          var repair = AntiEntropyKeeper.create(node, directory, antiEntropy, store.timeout());
          ActorRef<MarkedRepair> repairs = context.spawn(repair, "anti-entropy").unsafeUpcast();
          var status = new StoreStatus(node, directory);
          var fixedRing = Optional.of(store.ring()).filter(_ -> sharing.agreement().isEmpty());
          Runnable unregister = status.register(context.getSystem(), plugins, fixedRing);
          var shared =
              new HintsContext(
                  node, hints, store.ring(), repairs::tell, plugins, status::stalledHints);
          var handoff = context.spawn(HintsKeeper.create(shared, directory), "hints");
          var keeper =
              context.spawn(
                  StoreKeeper.create(node, store, new HintsOf(handoff), sharing, plugins, status),
                  "store");
          if (health) {
            var feed =
                HealthFeed.create(
                    node,
                    away -> {
                      keeper.tell(new Store.Away(away));
                      handoff.tell(new Hints.Away(away));
                    },
                    back -> {
                      keeper.tell(new Store.Back(back));
                      handoff.tell(new Hints.Back(back));
                    });
            Actors.spawnWatched(context, feed, "health");
          }
          var handover =
              new ShutdownHandover(context.getSystem(), node, handoff).install(hints.handOver());
          context.watch(repairs);
          context.watch(handoff);
          context.watch(keeper);
          return Behaviors.receive(Store.Command.class)
              .onAnyMessage(
                  command -> {
                    keeper.tell(command);
                    return Behaviors.same();
                  })
              .onSignal(ChildFailed.class, Actors::failWith)
              .onSignal(
                  PostStop.class,
                  stopped -> {
                    handover.cancel();
                    unregister.run();
                    return Behaviors.same();
                  })
              .build();
        });
  }
}
