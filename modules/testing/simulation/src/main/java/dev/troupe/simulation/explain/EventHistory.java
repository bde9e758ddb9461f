package dev.troupe.simulation.explain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The writes of one persistence id, on all nodes. It marks those that are repeated, and those that
 * a recovery contradicts.
 */
@API(status = API.Status.INTERNAL)
public final class EventHistory {

  private record Write(long number, Description event, Entry entry) {}

  private final NavigableMap<Long, Write> byNumber = new TreeMap<>();
  private final Map<String, List<Write>> byText = new HashMap<>(); // never iterated

  /** Records a write. An event without a string has no id, so equal ones are no duplicates. */
  public void written(long number, Description event, Entry entry) {
    var write = new Write(number, event, entry);
    byNumber.put(number, write);
    if (!event.values().stream().allMatch(Description::isNumber)) {
      var equal = byText.computeIfAbsent(event.text(), first -> new ArrayList<>());
      equal.removeIf(earlier -> earlier.number >= number); // they were lost
      if (equal.size() == 1) {
        entry.remark("SAME as event " + equal.getFirst().number);
      }
      equal.add(write);
    }
  }

  /** Records a replayed event, and returns a text if it differs from what was written. */
  public Optional<String> replayed(long number, Description event) {
    Write write = byNumber.get(number);
    if (write == null || write.event.text().equals(event.text())) {
      return Optional.empty();
    }
    return Optional.of("CHANGED: event %d was written as %s".formatted(number, write.event.text()));
  }

  /** Records the end of a recovery, which settles the writes that were never confirmed. */
  public void recovered(long highestNumber) {
    var lost = byNumber.tailMap(highestNumber, false);
    lost.values().forEach(write -> write.entry.remark("LOST: the next recovery lacks it"));
    lost.clear();
    byNumber.reversed().values().stream()
        .takeWhile(write -> !write.entry.isCompleted())
        .forEach(write -> write.entry.remark("STORED: the next recovery has it"));
  }
}
