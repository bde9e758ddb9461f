package dev.troupe.consensus.replicatedlog.raft;

import dev.troupe.consensus.replicatedlog.Effect.Persist;
import dev.troupe.consensus.replicatedlog.Effect.Send;
import dev.troupe.consensus.replicatedlog.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Tracks which of this member's events are on disk, and holds back the messages that wait for them.
 * An acknowledgement or a vote must survive a crash, so it is sent only once it is durable.
 */
final class Disk {

  private record Mark(long number, long lastIndex) {}

  private record Held(long number, Send letter) {}

  private long asked;
  private long stored;
  private long lastIndex;
  private long submitted;
  private final Deque<Mark> appends = new ArrayDeque<>();
  private final Deque<Held> held = new ArrayDeque<>();

  /**
   * @param recovered the last index of the recovered log
   */
  Disk(long recovered) {
    lastIndex = recovered;
    submitted = recovered;
  }

  /** The last log index that is on disk. */
  long lastIndex() {
    return lastIndex;
  }

  /** The number of the newest event that was submitted to the disk. */
  long asked() {
    return asked;
  }

  /** Whether no write is in flight. */
  boolean isIdle() {
    return isStored(asked);
  }

  boolean isStored(long number) {
    return stored >= number;
  }

  /** The last log index that was submitted to the disk. */
  long submitted() {
    return submitted;
  }

  /** Submits an event that does not change the log. */
  Persist persist(Event event) {
    return persist(event, submitted);
  }

  /**
   * Submits an event.
   *
   * @param endOfLog the last log index on disk once the event is stored
   */
  Persist persist(Event event, long endOfLog) {
    asked++;
    submitted = endOfLog;
    differsAfter(endOfLog);
    appends.addLast(new Mark(asked, endOfLog));
    return new Persist(asked, event);
  }

  /**
   * Stops counting the entries after this index, whether stored or in flight, because the log in
   * memory has replaced them.
   */
  void differsAfter(long index) {
    lastIndex = Math.min(lastIndex, index);
    appends.removeIf(mark -> mark.lastIndex() > index);
  }

  /** Holds the message until all submitted events are on disk. Returns it if they already are. */
  List<Send> whenStored(Send letter) {
    if (isStored(asked)) {
      return List.of(letter);
    }
    held.addLast(new Held(asked, letter));
    return List.of();
  }

  /** Records that all events up to this number are on disk, and returns the released messages. */
  List<Send> stored(long upTo) {
    stored = Math.max(stored, upTo);
    while (!appends.isEmpty() && appends.getFirst().number() <= stored) {
      lastIndex = appends.removeFirst().lastIndex();
    }
    var free = new ArrayList<Send>();
    while (!held.isEmpty() && held.getFirst().number() <= stored) {
      free.add(held.removeFirst().letter());
    }
    return free;
  }
}
