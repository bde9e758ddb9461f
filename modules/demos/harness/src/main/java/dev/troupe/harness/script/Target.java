package dev.troupe.harness.script;

import java.util.List;
import java.util.stream.Collectors;

/** The nodes that a fault affects. Roles such as the leader are resolved when it is injected. */
public sealed interface Target {

  /** As in the script: {@code leader}, {@code node-2}, {@code [node-1, node-2]}. */
  String label();

  /** Returns whether this target includes the role. */
  default boolean names(String role) {
    return switch (this) {
      case Role(var name) -> name.equals(role);
      case Several(var targets) -> targets.stream().anyMatch(target -> target.names(role));
      case Node node -> false;
    };
  }

  /**
   * A role: {@code leader}, {@code followers}, {@code all}, {@code there} (the node that reported
   * the fault's trace point), or the name of one of the workload's additional nodes.
   */
  record Role(String name) implements Target {
    @Override
    public String label() {
      return name;
    }
  }

  /** Several targets together, such as one side of a partition. */
  record Several(List<Target> targets) implements Target {

    public Several {
      targets = List.copyOf(targets);
    }

    @Override
    public String label() {
      return targets.stream().map(Target::label).collect(Collectors.joining(", ", "[", "]"));
    }
  }

  /** One of {@code node-1} to {@code node-N}. */
  record Node(int number) implements Target {
    @Override
    public String label() {
      return "node-" + number;
    }
  }
}
