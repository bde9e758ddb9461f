package dev.troupe.clusterjournal;

import java.util.List;
import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** An actor that persists texts, and deletes all but the last ten to twenty after a snapshot. */
final class Notes extends EventSourcedBehavior<Notes.Add, String, Integer> {

  record Add(List<String> texts, ActorRef<Done> replyTo) {}

  Notes(String id) {
    super(PersistenceId.ofUniqueId(id));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Add, String, Integer> commandHandler() {
    return (count, add) ->
        Effect().persist(add.texts()).thenReply(add.replyTo(), now -> Done.getInstance());
  }

  @Override
  public EventHandler<Integer, String> eventHandler() {
    return (count, text) -> count + 1;
  }

  /** Every text is tagged {@code fruit}, unless it starts with {@code plain}. */
  @Override
  public Set<String> tagsFor(String text) {
    return text.startsWith("plain") ? Set.of() : Set.of("fruit");
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(10, 1).withDeleteEventsOnSnapshot();
  }
}
