package dev.troupe.scenarios.stage;

import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import java.util.List;
import java.util.Map;

/**
 * What the nodes of a run execute.
 *
 * @param main the main class on a real JVM
 * @param flags the flags of that JVM
 * @param roles the equivalent roles in the simulation
 * @param settings overrides of the job's settings, by path
 */
public record NodeProgram(
    Class<?> main, List<String> flags, Roles roles, Map<String, Object> settings) {

  /** The standard node. */
  public static final NodeProgram STANDARD =
      new NodeProgram(NodeMain.class, List.of(), Roles.standard(), Map.of());
}
