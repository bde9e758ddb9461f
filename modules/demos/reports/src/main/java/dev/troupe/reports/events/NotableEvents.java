package dev.troupe.reports.events;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Selects the events of one trace that a reader wants to see. Pass each node's events in order. */
public final class NotableEvents {

  private record View(String node, String peer) {}

  private final Marks marks;
  private final String group;
  private final Set<View> gone = new HashSet<>();
  private final Set<View> storingHints = new HashSet<>();

  /**
   * Creates a selection that has seen no event.
   *
   * @param group the group whose leader the application depends on; empty if it is leaderless
   */
  public NotableEvents(Marks marks, String group) {
    this.marks = marks;
    this.group = group;
  }

  /**
   * Returns the event if it is notable. Of the hints that a node stores for a target, only the first
   * after a replay are. A member that is up after it was gone yields {@code member-rejoined}.
   */
  public Optional<TraceEvent> select(TraceEvent event) {
    if (marks.unlisted().contains(event.what()) || isRoutineOfAnotherGroup(event)) {
      return Optional.empty();
    }
    var target = new View(event.node(), event.text("target"));
    return switch (event.what()) {
      case "member-changed" -> Optional.of(memberChanged(event));
      case "hints-stored" -> storingHints.add(target) ? Optional.of(event) : Optional.empty();
      case "hints-replayed" -> {
        storingHints.remove(target);
        yield Optional.of(event);
      }
      default -> Optional.of(event);
    };
  }

  /** Returns whether the event is from a group in the background, where only outages matter. */
  public boolean isRoutineOfAnotherGroup(TraceEvent event) {
    String named = event.text("group");
    boolean isOutage = Sentences.isError(event) || event.what().equals("quorum-regained");
    return !named.isEmpty() && !named.equals(group) && !isOutage;
  }

  private TraceEvent memberChanged(TraceEvent event) {
    var view = new View(event.node(), event.text("member"));
    String status = event.text("status");
    if (status.equals("down") || status.equals("left")) {
      gone.add(view);
    }
    return status.equals("up") && gone.remove(view)
        ? new TraceEvent(event.atMicros(), event.node(), "member-rejoined", event.details())
        : event;
  }
}
