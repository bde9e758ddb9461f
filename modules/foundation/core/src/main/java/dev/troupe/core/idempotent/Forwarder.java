package dev.troupe.core.idempotent;

import dev.troupe.core.retention.PersistentActor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;

/**
 * Lets {@link ReceiverActor} wrap an actor that is not event-sourced, by forwarding commands to it.
 */
final class Forwarder<C> extends PersistentActor<C, Void, String> {

  /** The only events are the cached replies. */
  private static final int SNAPSHOT_EVERY = 1_000;

  private final ActorRef<C> receiver;

  Forwarder(PersistenceId id, ActorContext<C> context, ActorRef<C> receiver) {
    super(id, context, SNAPSHOT_EVERY);
    this.receiver = receiver;
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<C, Void, String> commandHandler() {
    return (state, command) -> Effect().none().thenRun(() -> receiver.tell(command));
  }

  @Override
  protected EventHandler<String, Void> applyEvent() {
    return (state, event) -> state;
  }
}
