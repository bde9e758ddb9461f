package dev.troupe.scenarios.shrink;

import dev.troupe.harness.script.Script;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.stage.RequestSchedule;
import java.time.Duration;
import java.util.Locale;

/**
 * The size of a run.
 *
 * @param faults the number of faults in the script
 * @param nodes the script's number of nodes
 * @param clients the number of clients; 0 for a workload without any
 * @param turns the number of requests
 * @param lasted the world's time from the start of the clients to the end
 */
public record Size(int faults, int nodes, int clients, int turns, Duration lasted) {

  static Size of(Script script, Duration lasted) {
    boolean asked = JobRegistry.job(script).settings().containsKey(RequestSchedule.TURNS);
    return new Size(
        script.faults().size(),
        script.nodes(),
        asked ? RequestSchedule.clients(script.workload()) : 0,
        asked ? RequestSchedule.within(script.workload(), lasted).size() : 0,
        lasted);
  }

  /** {@code 14 faults, 3 nodes, 8 clients, 412 requests, 10.3 s}. */
  public String text() {
    String asked =
        clients == 0 ? "" : count(clients, "client") + ", " + count(turns, "request") + ", ";
    return String.format(
        Locale.ROOT,
        "%s, %s, %s%.1f s",
        count(faults, "fault"),
        count(nodes, "node"),
        asked,
        lasted.toMillis() / 1e3);
  }

  private static String count(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }
}
