package dev.troupe.scenarios.sweep;

import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.harness.script.Script;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the useful work in a history: the successful calls of the operations that the workload
 * exists for. Fault records and the final reads that a checker needs do not count.
 */
final class Work {

  private Work() {}

  /** Returns the number of successful calls of each such operation. */
  static SortedMap<String, Long> in(Script script, History history) {
    var counts = new TreeMap<String, Long>();
    for (String operation : operations(script.workload().kind())) {
      counts.put(operation, history.calls(operation).stream().filter(Work::succeeded).count());
    }
    return counts;
  }

  /** A call that a node reports itself is always recorded as OK, with its result in {@code ok}. */
  private static boolean succeeded(Call call) {
    return call.outcome() == Type.OK && call.argument().path("ok").asInt(1) == 1;
  }

  private static List<String> operations(String workload) {
    return switch (workload) {
      case "invoicing" -> List.of("submit");
      case "shopping" -> List.of("add", "checkout");
      case "registering" -> List.of("write", "cas", "read");
      case "mailing" -> List.of("mailed");
      case "deciding" -> List.of("propose");
      case "watching" -> List.of("peers"); // it has no clients: the nodes' views are its output
      case "gossiping", "poisoning" -> List.of("rumour", "changed");
      case "storing", "carting", "drifting", "comparing", "roaming", "growing", "churning" ->
          List.of("put", "get");
      case "visiting" -> List.of("write", "read");
      case "ordering", "choreographing", "moving" -> List.of("place");
      case "reporting" -> List.of("place", "report");
      case "transferring" -> List.of("transfer");
      case "locking" -> List.of("acquire", "release");
      case "counting" -> List.of("add");
      case "following" -> List.of("write", "watch");
      case "working" -> List.of("enqueue", "complete");
      case "limiting" -> List.of("permit");
      case "leading", "clustering", "leasing" -> List.of("signed");
      case "sharding", "filling" -> List.of("counted");
      case "talking" -> List.of("said");
      case "signing" -> List.of("written");
      case "noting" -> List.of("noted");
      case "telling" -> List.of("noted", "told");
      case "calling", "depending", "overloading", "balancing", "gathering" -> List.of("called");
      default -> throw new AssertionError("define what counts as work for '" + workload + "'");
    };
  }
}
