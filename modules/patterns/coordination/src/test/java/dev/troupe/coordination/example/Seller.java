package dev.troupe.coordination.example;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lease.LeaseHolder.Held;
import dev.troupe.coordination.lease.LeaseHolder.News;
import dev.troupe.coordination.lease.LeaseHolder.Subscribe;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Sells only while it has a lease. */
final class Seller {

  private Seller() {}

  static Behavior<News> create(Coordination coordination, Consumer<Boolean> open) {
    return Behaviors.setup(
        context -> {
          coordination.leases().tell(new Subscribe(context.getSelf()));
          return Behaviors.receiveMessage(
              news -> {
                open.accept(news instanceof Held); // otherwise lost; a new lease follows soon
                return Behaviors.same();
              });
        });
  }
}
