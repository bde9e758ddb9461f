package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parsed history of the gossip workloads.
 *
 * @param nodes all nodes that were queried, sorted
 * @param changes in time order
 * @param rumours the metadata updates, in order
 * @param releases each member's release at the start
 * @param views each node's last view after the last fault
 */
record MembershipHistory(
    List<String> nodes,
    List<Change> changes,
    List<Rumour> rumours,
    SortedMap<String, String> releases,
    SortedMap<String, View> views,
    FaultTimeline faults) {

  /**
   * A metadata update of a member.
   *
   * @param said whether it was acknowledged
   */
  record Rumour(long at, String member, long number, boolean said) {

    static Rumour of(Call call) {
      var it = Fields.argument(call);
      return new Rumour(it.number("at"), it.text("node"), it.number("rumour"), Values.ok(call));
    }
  }

  /** A node's view of all members, including itself. */
  record View(String leader, SortedMap<String, MemberView> members) {}

  static MembershipHistory of(History history) {
    var nodes =
        history.calls("view").stream()
            .map(call -> Fields.argument(call).text("node"))
            .distinct()
            .sorted()
            .toList();
    var changes =
        history.calls("changed").stream()
            .map(Fields::argument)
            .map(it -> new Change(it.number("at"), it.text("node"), MemberView.of(it)))
            .sorted(Comparator.comparingLong(Change::at))
            .toList();
    var rumours = history.calls("rumour").stream().map(Rumour::of).toList();
    var faults = FaultTimeline.of(history);
    return new MembershipHistory(
        nodes, changes, rumours, releases(history), lastViews(history, faults), faults);
  }

  private static SortedMap<String, String> releases(History history) {
    var releases = new TreeMap<String, String>();
    Values.byCompletion(history, "view")
        .flatMap(call -> view(call).members().values().stream())
        .forEach(memberView -> releases.putIfAbsent(memberView.member(), memberView.release()));
    return releases;
  }

  private static SortedMap<String, View> lastViews(History history, FaultTimeline faults) {
    var views = new TreeMap<String, View>();
    Values.byCompletion(history, "view")
        .filter(faults::isOver)
        .forEach(call -> views.put(Fields.argument(call).text("node"), view(call)));
    return views;
  }

  private static View view(Call call) {
    var result = Fields.result(call);
    var members = new TreeMap<String, MemberView>();
    result.list("members").stream()
        .map(MemberView::of)
        .forEach(memberView -> members.put(memberView.member(), memberView));
    return new View(result.text("leader"), members);
  }

  Reachability reach() {
    return new Reachability(faults, nodes);
  }

  List<String> upInTheEnd() {
    return nodes.stream().filter(faults::isUpInTheEnd).toList();
  }

  /** Returns the last views of the running nodes; empty if one did not respond. */
  Optional<SortedMap<String, View>> finalViews() {
    var up = upInTheEnd();
    SortedMap<String, View> last = new TreeMap<>(views);
    last.keySet().retainAll(up);
    return Optional.of(last).filter(it -> !up.isEmpty() && it.size() == up.size());
  }

  /** Returns whether this update was ever requested of this member. */
  boolean wasTold(String member, long number) {
    return number == 0
        || rumours.stream().anyMatch(it -> it.member().equals(member) && it.number() == number);
  }
}
