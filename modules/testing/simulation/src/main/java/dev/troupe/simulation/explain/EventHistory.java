package dev.troupe.simulation.explain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * The writes of one persistence id, on all nodes. It marks those that are repeated, and those that
 * a recovery contradicts.
 */
@API(status = API.Status.INTERNAL)
public final class EventHistory {

  private record Write(long number, Description event, Entry entry) {}

  /** Several writers can attempt the same number. A replay shows which of them got it. */
  private final NavigableMap<Long, List<Write>> byNumber = new TreeMap<>();

  private final Map<String, List<Write>> byText = new HashMap<>(); // never iterated

  /** Records a write. An event without a string has no id, so equal ones are no duplicates. */
  public void written(long number, Description event, Entry entry) {
    var write = new Write(number, event, entry);
    byNumber.computeIfAbsent(number, first -> new ArrayList<>(1)).add(write);
    if (!event.values().stream().allMatch(Description::isNumber)) {
      var equal = byText.computeIfAbsent(event.text(), first -> new ArrayList<>());
      equal.removeIf(earlier -> earlier.number >= number || !mayBeStored(earlier));
      if (equal.size() == 1) {
        entry.remark("SAME as event " + equal.getFirst().number);
      }
      equal.add(write);
    }
  }

  private boolean mayBeStored(Write write) {
    return byNumber.getOrDefault(write.number, List.of()).contains(write);
  }

  /** Records a replayed event, and returns a text if it differs from what was written. */
  public Optional<String> replayed(long number, Description event) {
    List<Write> writes = byNumber.get(number);
    if (writes == null) {
      return Optional.empty();
    }
    Predicate<Write> isEqual = write -> write.event.text().equals(event.text());
    keepWinners(writes, isEqual);
    keepWinners(writes, write -> write.entry.isCompleted());
    return writes.stream().anyMatch(isEqual)
        ? Optional.empty()
        : Optional.of(
            "CHANGED: event %d was written as %s"
                .formatted(number, writes.getFirst().event.text()));
  }

  /** If some of the writes of one number meet the condition, marks and removes the others. */
  private static void keepWinners(List<Write> writes, Predicate<Write> hasWon) {
    if (writes.stream().anyMatch(hasWon)) {
      writes.stream()
          .filter(hasWon.negate())
          .forEach(
              write -> write.entry.remark("LOST: another writer stored event " + write.number));
      writes.removeIf(hasWon.negate());
    }
  }

  /** Records the end of a recovery, which settles the writes that were never confirmed. */
  public void recovered(long highestNumber) {
    var lost = byNumber.tailMap(highestNumber, false);
    lost.values().stream()
        .flatMap(List::stream)
        .forEach(write -> write.entry.remark("LOST: the next recovery lacks it"));
    lost.clear();
    for (List<Write> writes : byNumber.values()) {
      keepWinners(writes, write -> write.entry.isCompleted()); // a snapshot may cover them
    }
    byNumber.reversed().values().stream()
        .filter(writes -> writes.size() == 1)
        .map(List::getFirst)
        .takeWhile(write -> !write.entry.isCompleted())
        .forEach(write -> write.entry.remark("STORED: the next recovery has it"));
  }
}
