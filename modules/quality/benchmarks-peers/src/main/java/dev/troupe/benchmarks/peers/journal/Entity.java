package dev.troupe.benchmarks.peers.journal;

import dev.troupe.benchmarks.load.CountingEntity;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;

/** An entity that counts its events, which are strings. */
final class Entity extends CountingEntity<Entity.Command, String> {

  /**
   * @param text the event to persist; empty to only query the count
   */
  record Command(String text, ActorRef<Integer> replyTo) {}

  Entity(String id) {
    super(PersistenceId.ofUniqueId(id));
  }

  @Override
  public CommandHandler<Command, String, Integer> commandHandler() {
    return (count, command) ->
        (command.text().isEmpty() ? Effect().none() : Effect().persist(command.text()))
            .thenReply(command.replyTo(), now -> now);
  }
}
