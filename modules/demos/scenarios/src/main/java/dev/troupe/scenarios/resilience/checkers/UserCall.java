package dev.troupe.scenarios.resilience.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A user's call.
 *
 * @param node the node whose service was called
 * @param begun the start in microseconds, like the end
 */
record UserCall(String node, long begun, long ended, boolean alone, boolean ok) {

  private static final long LAST = 2_000_000;

  /**
   * The users' timeout. Failures of calls that began later than this before the end are not known.
   */
  private static final long TIMEOUT = 1_000_000;

  private static UserCall of(Call call) {
    Fields fields = Fields.argument(call);
    return new UserCall(
        fields.text("node"),
        fields.number("at") - fields.number("took"),
        fields.number("at"),
        fields.number("alone") == 1,
        fields.number("ok") == 1);
  }

  /** Returns either the calls that need all services, or those that need only the first. */
  static List<UserCall> in(History history, boolean alone) {
    return history.calls("called").stream()
        .map(UserCall::of)
        .filter(call -> call.alone() == alone)
        .toList();
  }

  /** Returns the calls of the last two seconds for which all outcomes are known. */
  static List<UserCall> last(List<UserCall> calls) {
    long until = calls.stream().mapToLong(UserCall::ended).max().orElse(0) - TIMEOUT;
    return calls.stream()
        .filter(call -> call.begun() > until - LAST && call.begun() <= until)
        .toList();
  }

  /** Returns whether this is another node that ran and was connected when the call began. */
  boolean couldReach(String backend, FaultTimeline faults) {
    return !backend.equals(node)
        && faults.node(backend).at(begun) == FaultTimeline.Condition.UP
        && faults.link(node, backend).at(begun).open()
        && faults.link(backend, node).at(begun).open();
  }

  /** Counts the successful calls. */
  static long answered(List<UserCall> calls) {
    return calls.stream().filter(UserCall::ok).count();
  }

  /**
   * Counts an event of the services, per node.
   *
   * @param since in microseconds
   * @param until in microseconds
   */
  static Map<String, Long> atEach(History history, String did, long since, long until) {
    var times = new TreeMap<String, Long>();
    history.calls(did).stream()
        .map(Fields::argument)
        .filter(fields -> fields.number("at") >= since && fields.number("at") <= until)
        .forEach(fields -> times.merge(fields.text("node"), 1L, Long::sum));
    return times;
  }
}
