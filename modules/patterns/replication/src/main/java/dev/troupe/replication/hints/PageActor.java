package dev.troupe.replication.hints;

import dev.troupe.core.retention.PersistentActor;
import dev.troupe.core.retention.Plugins;
import dev.troupe.replication.hints.Hints.HintsKept;
import dev.troupe.replication.hints.Hints.PageEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.DeleteEventsCompleted;
import org.apache.pekko.persistence.typed.DeleteEventsFailed;
import org.apache.pekko.persistence.typed.DeleteSnapshotsCompleted;
import org.apache.pekko.persistence.typed.DeleteSnapshotsFailed;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandlerBuilder;

/**
 * One page of hints. The actor runs only while the page is written or read. It takes no snapshots,
 * because a page is deleted as a whole.
 */
final class PageActor extends PersistentActor<PageActor.Command, PageEvent, PageContent> {

  sealed interface Command {}

  /** Persists the hints in one write, and replies {@link Target.Appended}. */
  record Append(List<Hint> hints) implements Command {}

  /** Deletes the page from disk, and replies {@link Target.Erased}. */
  record Erase() implements Command {}

  /** Stops the actor, and leaves the page on disk. */
  record Stop() implements Command {}

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final int slot;
  private final ActorContext<Command> context;
  private final ActorRef<Target.Command> owner;
  private final Consumer<PageContent> loaded;

  /**
   * @param isRead whether to send the owner the page's content, as {@link Target.Loaded}
   */
  PageActor(
      ActorContext<Command> context,
      String id,
      int slot,
      ActorRef<Target.Command> owner,
      boolean isRead,
      Plugins plugins) {
    super(PersistenceId.of("hint-page", id + "/" + slot), context, NO_SNAPSHOTS, plugins);
    this.slot = slot;
    this.context = context;
    this.owner = owner;
    this.loaded =
        isRead ? it -> owner.tell(new Target.Loaded(slot, List.copyOf(it.hints()))) : it -> {};
  }

  @Override
  public PageContent emptyState() {
    return new PageContent(new ArrayList<>());
  }

  @Override
  protected EventHandler<PageContent, PageEvent> applyEvent() {
    return PageContent::apply;
  }

  @Override
  public CommandHandler<Command, PageEvent, PageContent> commandHandler() {
    return (page, command) ->
        switch (command) {
          case Append(var hints) ->
              Effect()
                  .persist(new HintsKept(hints))
                  .thenRun(p -> owner.tell(new Target.Appended(slot)));
          case Erase erase ->
              Effect().none().thenRun(p -> retention().deleteSnapshots(Long.MAX_VALUE));
          case Stop stop -> Effect().stop();
        };
  }

  /**
   * Snapshots of earlier versions are deleted before the events. In the other order, a crash would
   * leave a snapshot that refills the page.
   */
  @Override
  protected SignalHandlerBuilder<PageContent> onSignals(SignalHandlerBuilder<PageContent> signals) {
    return signals
        .onSignal(RecoveryCompleted.instance(), loaded)
        .onSignal(
            DeleteSnapshotsCompleted.class,
            (page, signal) -> retention().deleteEvents(lastSequenceNumber(context)))
        .onSignal(
            DeleteEventsCompleted.class, (page, signal) -> owner.tell(new Target.Erased(slot)))
        .onSignal(DeleteSnapshotsFailed.class, (page, signal) -> eraseLater())
        .onSignal(DeleteEventsFailed.class, (page, signal) -> eraseLater());
  }

  private void eraseLater() {
    context.scheduleOnce(RETRY, context.getSelf(), new Erase());
  }
}
