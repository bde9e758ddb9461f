package dev.troupe.time.example;

import dev.troupe.time.generation.Generation;
import java.util.ArrayList;
import java.util.List;

/** A resource that accepts pages only from the newest leader. */
final class Printer {

  final List<String> printed = new ArrayList<>();
  private Generation newest = Generation.NONE; // a real resource keeps it on disk

  /** Returns whether the page was printed. */
  boolean print(Generation leader, String page) {
    if (newest.isNewerThan(leader)) {
      return false; // from a leader that was replaced and does not know it yet
    }
    newest = leader;
    printed.add(page);
    return true;
  }
}
