package dev.troupe.replication.hints;

import dev.troupe.replication.hints.Hints.PageSealed;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The page that hints are appended to: its actor and its size. */
final class OpenPage {

  final int slot;
  final ActorRef<PageActor.Command> actor;
  private int hints;
  private long bytes;
  private Instant newest = Instant.EPOCH;

  OpenPage(int slot, ActorRef<PageActor.Command> actor) {
    this.slot = slot;
    this.actor = actor;
  }

  void added(List<Hint> more) {
    hints += more.size();
    for (Hint hint : more) {
      bytes += hint.bytes();
      newest = hint.at().isAfter(newest) ? hint.at() : newest;
    }
  }

  boolean isFull(HintsSettings settings) {
    return hints >= settings.pageHints() || bytes >= settings.pageBytes();
  }

  /** Returns whether all its hints are too old to be replayed. */
  boolean isExpired(Instant now, HintsSettings settings) {
    return hints > 0 && Hint.isExpired(newest, now, settings.window());
  }

  int hints() {
    return hints;
  }

  long bytes() {
    return bytes;
  }

  PageSealed sealed() {
    return new PageSealed(slot, hints, bytes, newest);
  }

  /** Returns the event that seals a page which a crash left open. */
  static PageSealed sealOf(int slot, List<Hint> hints) {
    var page = new OpenPage(slot, null);
    page.added(hints);
    return page.sealed();
  }
}
