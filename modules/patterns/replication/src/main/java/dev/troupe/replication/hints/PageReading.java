package dev.troupe.replication.hints;

import dev.troupe.replication.hints.Hints.Event;
import dev.troupe.replication.hints.Hints.KeysLeftOver;
import dev.troupe.replication.hints.Hints.PageClosed;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The page that is being replayed. It is loaded, replayed, deleted and closed, in this order. */
final class PageReading {

  final int slot;
  private final ActorRef<PageActor.Command> actor;
  private Optional<Replay> replay = Optional.empty();
  private boolean areExpiredMarked;
  private boolean erasing;
  private boolean erased;

  PageReading(int slot, ActorRef<PageActor.Command> actor) {
    this.slot = slot;
    this.actor = actor;
  }

  void loaded(Replay content) {
    replay = Optional.of(content);
  }

  void erased() {
    erased = true;
  }

  /** Returns the replay; empty until the page is loaded. */
  Optional<Replay> replay() {
    return replay;
  }

  /** Stops the page's actor, and leaves its content on disk. */
  void release() {
    actor.tell(new PageActor.Stop());
  }

  /**
   * Takes the next step after the replay: marks the keys of expired hints, then deletes the page,
   * then closes it. Returns the event to persist, if the step has one.
   */
  Optional<Event> close() {
    Replay done = replay.orElseThrow();
    if (!areExpiredMarked && !done.expired().isEmpty()) {
      areExpiredMarked = true;
      return Optional.of(new KeysLeftOver(done.expired()));
    }
    if (erased || done.hints().isEmpty()) { // A page that was never written needs no deletion.
      release();
      return Optional.of(new PageClosed(slot, done.replayed()));
    }
    if (!erasing) {
      erasing = true;
      actor.tell(new PageActor.Erase());
    }
    return Optional.empty();
  }
}
