package dev.troupe.scenarios.gossip.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.gossip.checkers.MembershipHistory.Rumour;
import dev.troupe.scenarios.gossip.checkers.MembershipHistory.View;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks that each metadata update reaches every node once all have been connected, directly or
 * indirectly, for ten gossip periods (5 s), and at the latest by the end. A newer update of the
 * same member counts too. A member that restarts does not repeat its earlier updates.
 *
 * <p>Unknown if there was no update, or a running node did not respond at the end.
 */
public final class EveryRumourArrives extends NamedChecker {
  private record Pair(String node, String member) implements Comparable<Pair> {
    @Override
    public int compareTo(Pair other) {
      int first = node.compareTo(other.node);
      return first == 0 ? member.compareTo(other.member) : first;
    }
  }

  public EveryRumourArrives() {
    super("every-rumour-arrives");
  }

  @Override
  public CheckResult check(History history) {
    var seen = MembershipHistory.of(history);
    List<Rumour> said = seen.rumours().stream().filter(Rumour::said).toList();
    if (said.isEmpty()) {
      return unknown("nothing to check: no member published an update");
    }
    var last = seen.finalViews();
    if (last.isEmpty()) {
      return unknown("a running node was not queried at the end, or did not respond");
    }
    var sights = new TreeMap<Pair, List<Change>>();
    for (Change change : seen.changes()) {
      sights
          .computeIfAbsent(
              new Pair(change.node(), change.sight().member()), any -> new ArrayList<>())
          .add(change);
    }
    List<String> evidence = new ArrayList<>();
    for (Rumour rumour : said) {
      inTime(seen, rumour, sights, evidence);
      inTheEnd(seen, rumour, last.get(), evidence);
    }
    String counted = "%d updates, %d nodes".formatted(said.size(), seen.nodes().size());
    return evidence.isEmpty()
        ? holds(counted + ": each reached all nodes in time")
        : broken(
            "%s: %d times an update had not arrived".formatted(counted, evidence.size()), evidence);
  }

  private static void inTime(
      MembershipHistory seen,
      Rumour rumour,
      SortedMap<Pair, List<Change>> sights,
      List<String> evidence) {
    OptionalLong due = seen.reach().connected(rumour.at(), Times.ARRIVES + seen.faults().slack());
    if (due.isEmpty()
        || due.getAsLong() > seen.faults().end()
        || seen.reach().restarted(rumour.member(), rumour.at(), due.getAsLong())) {
      return;
    }
    for (String node : seen.nodes()) {
      long born = seen.reach().bornBefore(node, due.getAsLong());
      long known = 0;
      for (Change change : sights.getOrDefault(new Pair(node, rumour.member()), List.of())) {
        if (change.at() >= born && change.at() <= due.getAsLong()) {
          known = change.sight().rumour();
        }
      }
      if (known < rumour.number()) {
        evidence.add(
            "update %s, published by %s at %s, had not reached %s at %s; it had update %d"
                .formatted(
                    rumour.number(),
                    rumour.member(),
                    Times.seconds(rumour.at()),
                    node,
                    Times.seconds(due.getAsLong()),
                    known));
      }
    }
  }

  private static void inTheEnd(
      MembershipHistory seen, Rumour rumour, SortedMap<String, View> last, List<String> evidence) {
    if (!seen.faults().isUpInTheEnd(rumour.member())
        || seen.reach().restarted(rumour.member(), rumour.at(), Long.MAX_VALUE)) {
      return;
    }
    last.forEach(
        (node, view) -> {
          MemberView sight = view.members().get(rumour.member());
          if (sight == null || sight.rumour() < rumour.number()) {
            evidence.add(
                "update %s, published by %s at %s, had not reached %s at the end; it had %s"
                    .formatted(
                        rumour.number(),
                        rumour.member(),
                        Times.seconds(rumour.at()),
                        node,
                        sight == null ? "no such member" : sight));
          }
        });
  }
}
