package com.example.guides.state;

import dev.troupe.replication.ReplicatedStore;
import dev.troupe.replication.Replication;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;

/** The items that each customer wishes for. */
final class Wishlists {
  private Wishlists() {}

  record Wishlist(Set<String> items) {}

  static ReplicatedStore<Wishlist> start(ActorSystem<?> system) {
    return Replication.get(system).store("wishlists", Wishlist.class);
  }

  static CompletionStage<Done> add(ReplicatedStore<Wishlist> store, String customer, String item) {
    return store.update(customer, siblings -> union(siblings, item));
  }

  static CompletionStage<Wishlist> read(ReplicatedStore<Wishlist> store, String customer) {
    return store.get(customer).thenApply(entry -> union(entry.values()));
  }

  static Wishlist union(List<Wishlist> siblings, String... more) {
    var items = new TreeSet<>(List.of(more));
    siblings.forEach(sibling -> items.addAll(sibling.items()));
    return new Wishlist(items);
  }
}
