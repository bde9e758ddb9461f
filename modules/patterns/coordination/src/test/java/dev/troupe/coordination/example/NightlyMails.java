package dev.troupe.coordination.example;

import dev.troupe.coordination.Coordination;
import dev.troupe.coordination.lock.Exclusive;
import dev.troupe.coordination.lock.Exclusive.Held;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Work that only one node does at a time. */
final class NightlyMails {

  private NightlyMails() {}

  static Behavior<Exclusive.Message> create(
      Coordination coordination, String node, Consumer<Held> mail) {
    return Exclusive.create(
        coordination,
        "nightly-mails",
        node, // shown to operators as the lock's holder
        held ->
            Behaviors.setup(
                context -> {
                  mail.accept(held); // send held.token() with every write
                  return Behaviors.empty();
                }));
  }
}
