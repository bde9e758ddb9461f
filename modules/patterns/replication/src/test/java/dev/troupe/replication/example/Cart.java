package dev.troupe.replication.example;

import dev.troupe.core.Bytes;
import dev.troupe.core.node.NodeContext;
import dev.troupe.replication.hints.HintedStore;
import dev.troupe.replication.hints.HintsSettings;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.replication.store.StoreSettings;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Puts ale into a cart that the store keeps. */
final class Cart {

  private Cart() {}

  static Behavior<Store.Reply> create(NodeContext node, Consumer<String> say) {
    return Behaviors.setup(
        context -> {
          var store = store(node, context);
          store.tell(read(context.getSelf()));
          return Behaviors.receiveMessage(
              reply -> {
                say.accept(next(reply, store, context.getSelf()));
                return Behaviors.same();
              });
        });
  }

  /** Starts this node's part of the store, with hinted handoff. */
  static ActorRef<Store.Command> store(NodeContext node, ActorContext<?> context) {
    var config = context.getSystem().settings().config();
    boolean beats = !config.getStringList("troupe.heartbeat.nodes").isEmpty();
    var store =
        HintedStore.create(node, StoreSettings.from(config), HintsSettings.from(config), beats);
    return context.spawn(store, "store");
  }

  private static Store.Get read(ActorRef<Store.Reply> self) {
    return new Store.Get("cart", Level.QUORUM, self.narrow());
  }

  static String next(Store.Reply reply, ActorRef<Store.Command> store, ActorRef<Store.Reply> self) {
    switch (reply) {
      case Store.Found found -> {
        // Replaces the values that were read. A concurrent write is kept as a sibling.
        var seen = found.siblings().context();
        store.tell(new Store.Put("cart", Bytes.of("ale"), seen, Level.QUORUM, self.narrow()));
        return "the cart has " + found.siblings().values().size() + " versions";
      }
      case Store.Written written -> {
        return "on the disks of " + written.acknowledged();
      }
      default -> {
        store.tell(read(self)); // The write may still appear: read before you write again.
        return "not sure: " + reply;
      }
    }
  }
}
