package dev.troupe.scenarios;

import dev.troupe.node.NodeMain;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.NodeProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The main class of a node on a real JVM that runs a job's own roles, or those of its twin. */
public final class ScenarioNode {

  private static final String JOB = "troupe.scenario.job";
  private static final String TWIN = "troupe.scenario.twin";

  private ScenarioNode() {}

  public static void main(String[] args) {
    var twin = Optional.ofNullable(System.getProperty(TWIN));
    NodeMain.run(args, roles(JobRegistry.job(System.getProperty(JOB)), twin));
  }

  /**
   * Returns what the nodes of this job run.
   *
   * @param twin the pattern that they lack, if any
   */
  public static NodeProgram cast(Job job, Optional<String> twin) {
    Roles roles = roles(job, twin);
    Map<String, Object> settings = twin.map(of -> job.twins().get(of).settings()).orElse(Map.of());
    if (roles == NodeProgram.STANDARD.roles()) {
      return new NodeProgram(NodeMain.class, List.of(), roles, settings);
    }
    var flags = new ArrayList<>(List.of("-D%s=%s".formatted(JOB, job.name())));
    twin.ifPresent(of -> flags.add("-D%s=%s".formatted(TWIN, of)));
    return new NodeProgram(ScenarioNode.class, flags, roles, settings);
  }

  private static Roles roles(Job job, Optional<String> twin) {
    return twin.map(of -> job.twins().get(of).roles()).orElse(job.roles());
  }
}
