package dev.troupe.clusterjournal;

import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An actor whose events are consecutive numbers. Its recovery fails if one is missing. */
final class Counting extends EventSourcedBehavior<Counting.Command, Long, Long> {

  sealed interface Command {}

  record Next(ActorRef<Long> replyTo) implements Command {}

  record Tell(ActorRef<Long> replyTo) implements Command {}

  private final boolean isForgetful;

  /**
   * @param isForgetful whether it deletes the events before its last snapshots
   */
  Counting(String id, boolean isForgetful) {
    super(PersistenceId.ofUniqueId(id));
    this.isForgetful = isForgetful;
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Long, Long> commandHandler() {
    return (last, command) ->
        switch (command) {
          case Next(var replyTo) -> Effect().persist(last + 1).thenReply(replyTo, now -> now);
          case Tell(var replyTo) -> Effect().reply(replyTo, last);
        };
  }

  @Override
  public EventHandler<Long, Long> eventHandler() {
    return (last, next) -> {
      if (next != last + 1) {
        throw new IllegalStateException("after %d came %d".formatted(last, next));
      }
      return next;
    };
  }

  @Override
  public Set<String> tagsFor(Long number) {
    return Set.of("number");
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return isForgetful
        ? RetentionCriteria.snapshotEvery(5, 1).withDeleteEventsOnSnapshot()
        : RetentionCriteria.disabled();
  }
}
