package dev.troupe.replication.example;

import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import dev.troupe.replication.store.Level;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** A shopping cart in the store. */
record Cart(List<String> items) {

  /** Concurrent writes leave several carts. Their union loses no item. */
  static Cart merge(List<Cart> siblings, String... more) {
    var stored = siblings.stream().flatMap(cart -> cart.items().stream());
    return new Cart(Stream.concat(stored, Stream.of(more)).distinct().sorted().toList());
  }

  static CompletionStage<Cart> add(ActorSystem<?> system, String customer, String item) {
    var carts = Replication.get(system).store("carts", Cart.class);
    CompletionStage<Done> written = carts.update(customer, siblings -> merge(siblings, item));
    return written.thenCompose(done -> carts.get(customer)).thenApply(read -> merge(read.values()));
  }

  /** Needs one of the key's replicas, and any other node of the store for a hint. */
  static CompletionStage<Done> addDuringAnOutage(
      ReplicatedStore<Cart> carts, String customer, String item) {
    return carts
        .withLevel(Level.ONE)
        .get(customer)
        .thenCompose(read -> carts.withLevel(Level.SLOPPY).put(read, merge(read.values(), item)));
  }

  /** Reads from all replicas of a key, which repairs the stale ones. */
  static CompletionStage<Cart> readAndRepair(ActorSystem<?> system, String customer) {
    var carts = Replication.get(system).store("carts", Cart.class);
    return carts.withLevel(Level.ALL).get(customer).thenApply(read -> merge(read.values()));
  }
}
