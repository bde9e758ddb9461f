package dev.troupe.core.idempotent;

import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * Lets {@link ReceiverActor} wrap an actor that is not event-sourced, by forwarding commands to it.
 */
final class Forwarder<C> extends EventSourcedBehavior<C, Void, String> {

  private final ActorRef<C> receiver;

  Forwarder(PersistenceId id, ActorRef<C> receiver) {
    super(id);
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
  public EventHandler<String, Void> eventHandler() {
    return (state, event) -> state;
  }

  /** The only state is the cached replies. */
  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(1_000, 2).withDeleteEventsOnSnapshot();
  }

  /** Pekko's default stash drops messages when it overflows. */
  @Override
  public Optional<Integer> stashCapacity() {
    return Optional.of(Integer.MAX_VALUE);
  }
}
