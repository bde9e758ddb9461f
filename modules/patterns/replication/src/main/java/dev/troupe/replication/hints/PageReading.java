package dev.troupe.replication.hints;

import dev.troupe.replication.hints.Hints.Event;
import dev.troupe.replication.hints.Hints.KeysLeftOver;
import dev.troupe.replication.hints.Hints.PageClosed;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The page that is being replayed. It is loaded, replayed, deleted and closed, in this order. */
final class PageReading {

  final int slot;
  private final ActorRef<PageKeeper.Command> keeper;
  private Optional<Replay> replay = Optional.empty();
  private List<Hint> hints = List.of();
  private boolean leftOver;
  private boolean erasing;
  private boolean erased;

  PageReading(int slot, ActorRef<PageKeeper.Command> keeper) {
    this.slot = slot;
    this.keeper = keeper;
  }

  void loaded(List<Hint> inIt, HintsSettings settings, ReplayRateLimiter pace, long firstRequest) {
    hints = inIt;
    replay = Optional.of(new Replay(inIt, settings, pace, firstRequest));
  }

  void erased() {
    erased = true;
  }

  /** Returns the replay; empty until the page is loaded. */
  Optional<Replay> replay() {
    return replay;
  }

  List<Hint> hints() {
    return hints;
  }

  /** Stops the page's actor, and leaves its content on disk. */
  void release() {
    keeper.tell(new PageKeeper.Close());
  }

  /**
   * Takes the next step after the replay: marks the keys of expired hints, then deletes the page,
   * then closes it. Returns the event to persist, if the step has one.
   */
  Optional<Event> close() {
    Replay done = replay.orElseThrow();
    if (!leftOver && !done.expired().isEmpty()) {
      leftOver = true;
      return Optional.of(new KeysLeftOver(done.expired()));
    }
    if (erased || hints.isEmpty()) { // A page that was never written needs no deletion.
      release();
      return Optional.of(new PageClosed(slot, done.replayed()));
    }
    if (!erasing) {
      erasing = true;
      keeper.tell(new PageKeeper.Erase());
    }
    return Optional.empty();
  }
}
