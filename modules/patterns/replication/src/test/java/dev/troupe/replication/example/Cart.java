package dev.troupe.replication.example;

import dev.troupe.replication.Replication;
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
}
