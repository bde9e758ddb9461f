package dev.troupe.replication.hints;

import dev.troupe.replication.hints.Hints.Event;
import dev.troupe.replication.hints.Hints.KeysLeftOver;
import dev.troupe.replication.hints.Hints.PageOpened;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Accepts new hints for one target, enforces the size limits, and appends them to the open page.
 */
final class Intake {

  private static final int MARKS_AT_ONCE = 100;

  private final HintsSettings settings;
  private final HintBatcher batcher = new HintBatcher();
  private final SortedMap<String, List<Runnable>> withoutSpace = new TreeMap<>();
  private Optional<OpenPage> open = Optional.empty();

  /** The actor of the open page. */
  private ActorRef<PageActor.Command> writer;

  Intake(HintsSettings settings) {
    this.settings = settings;
  }

  /**
   * Queues a hint for the disk or, if there is no space, queues its key for marking.
   *
   * @param sealedBytes the size of the sealed pages
   */
  void take(Target.Keep keep, long sealedBytes) {
    long bytes = keep.hint().bytes();
    if (batcher.bytes() + bytes > settings.gatherBytes()
        || sealedBytes + openBytes() + batcher.bytes() + bytes > settings.maxBytes()) {
      withoutSpace
          .computeIfAbsent(keep.hint().key(), key -> new ArrayList<>())
          .add(keep.leftOver());
    } else {
      batcher.add(keep);
    }
  }

  /** Records that the open page has persisted the last batch, and returns its size. */
  int appended() {
    var written = batcher.written();
    open = Optional.of(open.orElseThrow().with(written));
    return written.size();
  }

  void opened(int slot, ActorRef<PageActor.Command> actor) {
    open = Optional.of(new OpenPage(slot));
    writer = actor;
  }

  /** Stops the actor of the open page if that is the one that was sealed. */
  void sealed(int slot) {
    if (isOpen(slot)) {
      writer.tell(new PageActor.Stop());
      open = Optional.empty();
    }
  }

  void marked(List<String> keys) {
    for (String key : keys) {
      var callbacks = withoutSpace.remove(key);
      if (callbacks != null) { // Otherwise the key was marked because its hint expired.
        callbacks.forEach(Runnable::run);
      }
    }
  }

  /**
   * Sends the next batch to the open page, or returns an event that must be persisted first.
   *
   * @param tick whether this is the periodic tick, which flushes marks and seals partly filled
   *     pages
   * @param isReplayable whether the open page could be replayed now if it were sealed
   */
  Optional<Event> next(TargetState state, boolean tick, boolean isReplayable, Instant wall) {
    if (withoutSpace.size() >= MARKS_AT_ONCE || tick && !withoutSpace.isEmpty()) {
      return Optional.of(new KeysLeftOver(List.copyOf(withoutSpace.keySet())));
    }
    if (batcher.isWriting()) {
      return Optional.empty();
    }
    if (open.filter(page -> shouldSeal(page, state, tick, isReplayable, wall)).isPresent()) {
      return open.map(OpenPage::sealed);
    }
    if (batcher.isWaiting()) {
      if (open.isEmpty()) {
        return Optional.of(new PageOpened(state.freeSlot()));
      }
      writer.tell(new PageActor.Append(batcher.next(settings.pageBytes())));
    }
    return Optional.empty();
  }

  /** Only the oldest page can be replayed, so a page behind others keeps filling. */
  private boolean shouldSeal(
      OpenPage page, TargetState state, boolean tick, boolean isReplayable, Instant wall) {
    boolean oldest = state.pages().getFirst().slot() == page.slot();
    return page.isFull(settings)
        || tick && page.hints() > 0 && (isReplayable && oldest || page.isExpired(wall, settings));
  }

  boolean isOpen(int slot) {
    return open.filter(page -> page.slot() == slot).isPresent();
  }

  /** Returns whether all accepted hints are persisted. */
  boolean isIdle() {
    return !batcher.isWaiting() && !batcher.isWriting();
  }

  int openHints() {
    return open.map(OpenPage::hints).orElse(0);
  }

  long openBytes() {
    return open.map(OpenPage::bytes).orElse(0L);
  }

  /** Returns the number of keys whose hints had no space and that are not marked yet. */
  int unmarked() {
    return withoutSpace.size();
  }
}
