package dev.troupe.benchmarks.peers.journal;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that counts its events, which are strings. */
final class Entity extends EventSourcedBehavior<Entity.Command, String, Integer> {

  /**
   * @param text the event to persist; empty to only query the count
   */
  record Command(String text, ActorRef<Integer> replyTo) {}

  Entity(String id) {
    super(PersistenceId.ofUniqueId(id));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Command, String, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Command.class,
            (count, command) ->
                (command.text().isEmpty() ? Effect().none() : Effect().persist(command.text()))
                    .thenReply(command.replyTo(), now -> now))
        .build();
  }

  @Override
  public EventHandler<Integer, String> eventHandler() {
    return newEventHandlerBuilder().forAnyState().onAnyEvent((count, event) -> count + 1);
  }
}
