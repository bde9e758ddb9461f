package dev.troupe.replication.hints;

import dev.troupe.core.Wire;
import dev.troupe.replication.hints.Hints.KeysLeftOver;
import dev.troupe.replication.hints.Hints.PageClosed;
import dev.troupe.replication.hints.Hints.PageOpened;
import dev.troupe.replication.hints.Hints.PageSealed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * The persistent state for one target: its pages in order, its marks, and counters. Not
 * thread-safe.
 */
final class TargetState {

  private final int maxMarks;
  private final ToIntFunction<String> partitionOf;
  private final List<TargetSnapshot.Page> pages = new ArrayList<>();
  private Marks marks = Marks.NONE;
  private long stored;
  private long replayed;
  private long expired;
  private long sealedHints;
  private long sealedBytes;

  TargetState(int maxMarks, ToIntFunction<String> partitionOf) {
    this.maxMarks = maxMarks;
    this.partitionOf = partitionOf;
  }

  /** Oldest first. */
  List<TargetSnapshot.Page> pages() {
    return pages;
  }

  /**
   * Returns the lowest free slot. Slots are reused because every persistence id leaves a record in
   * the journal.
   */
  int freeSlot() {
    int slot = 0;
    while (page(slot).isPresent()) {
      slot++;
    }
    return slot;
  }

  Optional<TargetSnapshot.Page> page(int slot) {
    return pages.stream().filter(page -> page.slot() == slot).findFirst();
  }

  Marks marks() {
    return marks;
  }

  long stored() {
    return stored;
  }

  long replayed() {
    return replayed;
  }

  long expired() {
    return expired;
  }

  long sealedHints() {
    return sealedHints;
  }

  long sealedBytes() {
    return sealedBytes;
  }

  /** Returns whether all hints of the oldest page are too old to be replayed. */
  boolean isOldestExpired(Instant now, Duration window) {
    return !pages.isEmpty()
        && pages
            .getFirst()
            .seal()
            .filter(seal -> Hint.isExpired(seal.newest(), now, window))
            .isPresent();
  }

  /** Takes a {@link Hints.Event} or a {@link Target.MarksCleared}. */
  TargetState apply(Wire event) {
    switch (event) {
      case Target.MarksCleared it -> marks = Marks.NONE;
      case PageOpened(var slot) -> pages.add(new TargetSnapshot.Page(slot, Optional.empty()));
      case PageSealed(var slot, var hints, var bytes, var newest) -> {
        stored += hints;
        var seal = new TargetSnapshot.Seal(hints, bytes, newest);
        count(seal, 1);
        pages.replaceAll(
            page -> page.slot() == slot ? new TargetSnapshot.Page(slot, Optional.of(seal)) : page);
      }
      case PageClosed(var slot, var settled) -> {
        page(slot).flatMap(TargetSnapshot.Page::seal).ifPresent(seal -> count(seal, -1));
        pages.removeIf(page -> page.slot() == slot);
        replayed += settled;
      }
      case KeysLeftOver(var keys) -> {
        expired += keys.size();
        marks = marks.with(keys, maxMarks, partitionOf);
      }
      default -> throw new IllegalArgumentException("unknown event " + event);
    }
    return this;
  }

  private void count(TargetSnapshot.Seal seal, int sign) {
    sealedHints += sign * seal.hints();
    sealedBytes += sign * seal.bytes();
  }

  TargetSnapshot snapshot() {
    return new TargetSnapshot(List.copyOf(pages), marks, stored, replayed, expired);
  }

  TargetState restore(TargetSnapshot snapshot) {
    pages.addAll(snapshot.pages());
    pages.forEach(page -> page.seal().ifPresent(seal -> count(seal, 1)));
    marks = snapshot.marks();
    stored = snapshot.stored();
    replayed = snapshot.replayed();
    expired = snapshot.expired();
    return this;
  }
}
