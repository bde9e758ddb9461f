package dev.troupe.harness.run;

import dev.troupe.core.trace.TraceEvent;
import java.util.Optional;

/**
 * Tracks a group's leader from the trace: the node elected in the newest generation, until it steps
 * down, crashes or exits. A paused leader counts as the leader until the next election.
 */
final class Leader {
  private final Optional<String> group;
  private String node = "";
  private long generation = -1;

  /**
   * @param group the group to track; if empty, there is never a leader
   */
  Leader(Optional<String> group) {
    this.group = group;
  }

  /**
   * Returns whether this event changes the leader. An event without a group counts for any group.
   */
  boolean see(TraceEvent event) {
    if (group.isEmpty() || isOfAnotherGroup(event)) {
      return false;
    }
    switch (event.what()) {
      case "leader-elected" -> {
        return elected(event.node(), event.number("generation"));
      }
      case "stepped-down" -> {
        // Ignore a late event from an earlier generation.
        if (event.number("generation") >= generation) {
          gone(event.node());
        }
      }
      case "crashed", "node-exited", "node-restarted" -> gone(event.node());
      default -> {}
    }
    return false;
  }

  boolean isOfAnotherGroup(TraceEvent event) {
    String named = event.text("group");
    return group.isPresent() && !named.isEmpty() && !named.equals(group.get());
  }

  /** Returns whether there is a leader and the event is not from an earlier generation. */
  boolean isPresentAt(TraceEvent event) {
    long tenure = event.number("generation"); // 0 if the event has no generation
    return !node.isEmpty() && (tenure == 0 || tenure >= generation);
  }

  private boolean elected(String who, long when) {
    if (when <= generation) {
      return false;
    }
    node = who;
    generation = when;
    return true;
  }

  private void gone(String who) {
    if (node.equals(who)) {
      node = "";
    }
  }

  Optional<String> now() {
    return node.isEmpty() ? Optional.empty() : Optional.of(node);
  }
}
