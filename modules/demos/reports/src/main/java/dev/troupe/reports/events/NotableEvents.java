package dev.troupe.reports.events;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Marks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Selects the events of one trace that a reader wants to see. Pass each node's events in order. */
public final class NotableEvents {

  private record View(String node, String peer) {}

  /**
   * One node's hints for one target. Those for a healthy target, which was only slow, are routine.
   */
  private static final class Handoff {
    private boolean isHealthy;
    private boolean hasBacklog;
    private boolean isRoutine;

    void levelChanged(String level) {
      isHealthy = level.equals("HEALTHY");
      isRoutine &= isHealthy;
    }

    /** Returns whether these are the first hints of an outage. */
    boolean stored() {
      if (hasBacklog) {
        return false;
      }
      isRoutine = isHealthy;
      hasBacklog = !isHealthy;
      return hasBacklog;
    }

    /** Returns whether this replay follows an outage. */
    boolean replayed() {
      hasBacklog = false;
      return !isRoutine;
    }
  }

  private final Marks marks;
  private final String group;
  private final Set<View> gone = new HashSet<>();
  private final Map<View, Handoff> handoffs = new HashMap<>();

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
   * Returns the event if it is notable. A member that is up after it was gone yields {@code
   * member-rejoined}.
   */
  public Optional<TraceEvent> select(TraceEvent event) {
    if (marks.unlisted().contains(event.what()) || isRoutineOfAnotherGroup(event)) {
      return Optional.empty();
    }
    if (event.what().equals("level-changed")) {
      handoff(event, "peer").levelChanged(event.text("to"));
    }
    return switch (event.what()) {
      case "member-changed" -> Optional.of(memberChanged(event));
      case "hints-stored" ->
          handoff(event, "target").stored() ? Optional.of(event) : Optional.empty();
      case "hints-replayed" ->
          handoff(event, "target").replayed() ? Optional.of(event) : Optional.empty();
      default -> Optional.of(event);
    };
  }

  private Handoff handoff(TraceEvent event, String detail) {
    return handoffs.computeIfAbsent(
        new View(event.node(), event.text(detail)), first -> new Handoff());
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
