package dev.troupe.clusterjournal;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** What the journal has promised about one persistence id, and the checks of those promises. */
final class EntityModel {

  /** One run of a persistent actor, from its start or restart until it stops. */
  final class Incarnation {
    private final long startedAt = ++clock;
    private final long highestAtStart = acknowledged.isEmpty() ? 0 : acknowledged.lastKey();
    private final long deletedAtStart = deletedTo;
    private final long snapshotAtStart = newestSnapshot;
    private long recoveredAt = Long.MAX_VALUE;
    private boolean isReplaced;

    /** Whether another incarnation was alive at any time while this one was. */
    private boolean hadRival;

    void recovered(long snapshot, SortedMap<Long, String> replayed, long highest) {
      require(highest >= highestAtStart, "an actor recovered without acknowledged events");
      require(snapshot >= snapshotAtStart, "an actor recovered without its newest snapshot");
      require(replayed.headMap(deletedAtStart + 1).isEmpty(), "deleted events were replayed");
      acknowledged
          .subMap(
              Math.min(Math.max(snapshot, mayBeDeletedTo), highestAtStart),
              false,
              highestAtStart,
              true)
          .keySet()
          .forEach(
              number -> require(replayed.containsKey(number), "an acknowledged event is lost"));
      replayed.forEach(EntityModel.this::stored);
      recoveredAt = ++clock;
      alive.stream().filter(it -> it.recoveredAt < startedAt).forEach(it -> it.isReplaced = true);
    }

    /** Returns the callback for the acknowledgement of an event that is submitted now. */
    LongConsumer submitted(String event) {
      boolean wasReplaced = isReplaced;
      return number -> {
        require(!wasReplaced, "a replaced actor's write was acknowledged");
        stored(number, event);
      };
    }

    boolean hadRival() {
      return hadRival;
    }

    void stopped() {
      alive.remove(this);
    }
  }

  final String id;

  /** The events that were acknowledged or replayed, by sequence number. */
  final NavigableMap<Long, String> acknowledged = new TreeMap<>();

  /** The highest sequence number that any deletion, acknowledged or not, could cover. */
  long mayBeDeletedTo;

  long deletedTo;
  long newestSnapshot;

  private final Consumer<String> violations;
  private final List<Incarnation> alive = new ArrayList<>();
  private long clock;

  EntityModel(String id, Consumer<String> violations) {
    this.id = id;
    this.violations = violations;
  }

  Incarnation start() {
    var started = new Incarnation();
    alive.add(started);
    alive.forEach(it -> it.hadRival |= alive.size() > 1);
    return started;
  }

  private void stored(long number, String event) {
    String before = acknowledged.putIfAbsent(number, event);
    require(before == null || before.equals(event), "two events have the same sequence number");
  }

  private void require(boolean condition, String violation) {
    if (!condition) {
      violations.accept(violation);
    }
  }
}
