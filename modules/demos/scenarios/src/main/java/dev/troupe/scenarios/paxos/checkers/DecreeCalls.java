package dev.troupe.scenarios.paxos.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The proposals and responses for one decree.
 *
 * @param proposals in the order in which they were made
 * @param asks the final queries
 */
record DecreeCalls(List<Call> proposals, List<Call> asks) {

  static SortedMap<String, DecreeCalls> byDecree(History history) {
    var decrees = new TreeMap<String, DecreeCalls>();
    history.calls("propose").forEach(call -> of(decrees, call).proposals.add(call));
    history.calls("ask").forEach(call -> of(decrees, call).asks.add(call));
    return decrees;
  }

  private static DecreeCalls of(SortedMap<String, DecreeCalls> decrees, Call call) {
    return decrees.computeIfAbsent(
        Fields.argument(call).text("decree"),
        any -> new DecreeCalls(new ArrayList<>(), new ArrayList<>()));
  }

  /** Returns a proposal's value. */
  static String proposed(Call proposal) {
    return Fields.argument(proposal).text("value");
  }

  /** Returns the chosen value that the call learned, if any. */
  static Optional<String> chosen(Call call) {
    return Values.ok(call)
        ? Optional.ofNullable(call.completion().orElseThrow().value().path("value").textValue())
        : Optional.empty();
  }
}
