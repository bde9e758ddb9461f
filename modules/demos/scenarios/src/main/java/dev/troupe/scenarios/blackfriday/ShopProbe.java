package dev.troupe.scenarios.blackfriday;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.core.ask.Asks;
import dev.troupe.demos.blackfriday.Cart;
import dev.troupe.demos.blackfriday.Shop;
import dev.troupe.membership.Membership;
import dev.troupe.membership.gossip.Status;
import dev.troupe.replication.Replication;
import dev.troupe.replication.store.Content;
import dev.troupe.replication.store.Level;
import dev.troupe.replication.store.Store;
import dev.troupe.scenarios.blackfriday.checkers.AuditedCart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;

/** The audit's reads of one node, for which the shop itself has no use. */
record ShopProbe(ActorSystem<?> system, Shop shop) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Fails unless this node serves carts and orders, and its gossip lists all nodes as up. */
  CompletionStage<Boolean> requireOpen() {
    int nodes = system.settings().config().getStringList("troupe.voters").size();
    return shop.cart("nobody")
        .thenCompose(cart -> shop.order("nobody"))
        .thenCompose(order -> Membership.get(system).current())
        .thenApply(
            view -> {
              if (view.members().stream().filter(it -> it.status() == Status.UP).count() < nodes) {
                throw new IllegalStateException("not all members are up: " + view.members());
              }
              return true;
            });
  }

  /**
   * A read at level one prefers the node's own replica, so no other replica hides a missed write.
   * The protocol's reply says which replica has answered.
   */
  CompletionStage<AuditedCart.Replica> replica(String cart) {
    return Asks.get(system)
        .ask(
            Replication.get(system).coordinator(),
            (ActorRef<Store.GetReply> replyTo) ->
                new Store.Get("carts/" + cart, Level.ONE, replyTo),
            TIMEOUT)
        .thenApply(
            reply -> {
              if (!(reply instanceof Store.Found found)) {
                throw new IllegalStateException("the store replied " + reply);
              }
              return new AuditedCart.Replica(
                  found.answered().getFirst().name(),
                  found.siblings().values().stream().flatMap(it -> items(it).stream()).toList());
            });
  }

  /** A read of all replicas repairs those that are stale. */
  CompletionStage<?> repair(String cart) {
    return Replication.get(system).store("carts", Cart.class).withLevel(Level.ALL).get(cart);
  }

  private List<String> items(Content sibling) {
    ObjectMapper json =
        JacksonObjectMapperProvider.get(system).getOrCreate("jackson-json", Optional.empty());
    try {
      return List.copyOf(json.readValue(sibling.value().orElseThrow().array(), Cart.class).items());
    } catch (IOException e) {
      throw new UncheckedIOException("The store returned a cart that is not JSON: " + sibling, e);
    }
  }
}
