package dev.troupe.harness.run;

import dev.troupe.harness.script.Target;
import dev.troupe.harness.world.World;
import java.util.List;
import java.util.Optional;

/** Resolves a target to the nodes that it currently stands for. */
record Targets(World world, Leader leader) {

  /**
   * Returns no nodes for {@code leader} and {@code followers} while there is no leader.
   *
   * @param there the node that the target {@code there} stands for
   */
  List<String> resolve(Target target, Optional<String> there) {
    return switch (target) {
      case Target.Node(var number) -> List.of("node-" + number);
      case Target.Several(var targets) ->
          targets.stream().flatMap(one -> resolve(one, there).stream()).distinct().toList();
      case Target.Role(var name) ->
          switch (name) {
            case "leader" -> leader.now().map(List::of).orElse(List.of());
            case "followers" ->
                leader
                    .now()
                    .map(l -> contenders().stream().filter(n -> !n.equals(l)).toList())
                    .orElse(List.of());
            case "all" -> world.nodes();
            case "there" -> there.stream().toList();
            default -> world.nodes().stream().filter(n -> n.equals(name)).toList();
          };
    };
  }

  /** {@code node-1} to {@code node-N}, in this order. */
  List<String> contenders() {
    return world.nodes().stream().filter(n -> n.startsWith("node-")).toList();
  }
}
