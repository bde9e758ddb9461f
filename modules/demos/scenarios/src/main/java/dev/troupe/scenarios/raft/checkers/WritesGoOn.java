package dev.troupe.scenarios.raft.checkers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Sketch;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.scenarios.timeline.FaultTimeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks availability: once a minority of the nodes has been down, paused, isolated or slow for 4
 * s, 19 of 20 writes through the other nodes are acknowledged within 250 ms, plus the machine's
 * slack.
 *
 * <p>Other writes do not count: those through a faulty node, those within an election's time of a
 * change, and those while the leader is slow. Unknown with fewer than 20 writes that count.
 */
public final class WritesGoOn extends NamedChecker {
  private static final Duration GRACE = Duration.ofSeconds(4);
  private static final Duration BOUND = Duration.ofMillis(250);
  private static final int FEWEST = 20;
  private static final int LATE_ONE_IN = 20;

  @Override
  public CheckResult check(History history) {
    return new Evaluation(history).result();
  }

  private final class Evaluation {
    private final History history;
    private final FaultTimeline faults;
    private final List<String> nodes;
    private final List<List<String>> minorities;
    private final SortedMap<String, String> clients = new TreeMap<>();
    private final TreeMap<Long, String> leaders = new TreeMap<>();
    private final long boundNanos;

    Evaluation(History history) {
      this.history = history;
      this.faults = FaultTimeline.of(history);
      var all = new TreeSet<String>();
      for (Call view : history.calls("view")) {
        all.add(Fields.argument(view).text("node"));
        if (Values.ok(view)) {
          JsonNode said = Values.result(view).value();
          leaders.put(Long.MIN_VALUE, said.path("leader").asText());
        }
      }
      this.nodes = List.copyOf(all);
      this.minorities = minorities(nodes);
      for (Call note : history.calls("client")) {
        clients.put(Fields.argument(note).text("client"), Fields.argument(note).text("node"));
      }
      for (Call note : history.calls("leader")) {
        leaders.put(Fields.argument(note).number("at"), Fields.argument(note).text("node"));
      }
      this.boundNanos = BOUND.toNanos() + 1000 * faults.slack();
    }

    /** Returns the minorities, the smallest first. */
    private static List<List<String>> minorities(List<String> nodes) {
      return IntStream.range(0, 1 << nodes.size())
          .filter(set -> 2 * Integer.bitCount(set) < nodes.size())
          .boxed()
          .sorted(Comparator.comparingInt(Integer::bitCount))
          .map(set -> nodes.stream().filter(it -> (set >> nodes.indexOf(it) & 1) == 1).toList())
          .toList();
    }

    CheckResult result() {
      var writes = history.calls().stream().filter(it -> isWrite(it) && counts(it)).toList();
      var late = writes.stream().filter(write -> !isInTime(write)).toList();
      int counted = writes.size();
      String detail =
          "%d of %d writes through the healthy majority missed the %d ms deadline; 1 in %d may"
              .formatted(late.size(), counted, boundNanos / 1_000_000, LATE_ONE_IN);
      if (counted < FEWEST) {
        return unknown(
            "%d writes while a minority was faulty; the check needs %d", counted, FEWEST);
      }
      if (late.size() * LATE_ONE_IN <= counted) {
        long all = history.calls().stream().filter(Evaluation::isWrite).count();
        return findings()
            .skip(all - counted, "writes without a lasting fault, or that needed a faulty node")
            .elseHolds(counted, detail);
      }
      var sketch = new Sketch();
      late.stream().limit(3).forEach(sketch::culprit);
      return broken(detail, late.stream().map(Values::text).toList()).shownBy(sketch.draw(detail));
    }

    private static boolean isWrite(Call call) {
      return call.function().equals("write") || call.function().equals("cas");
    }

    private boolean counts(Call write) {
      long at = faults.time(write.invocation());
      if (faults.areWell(nodes, at) || !isSteady(at)) {
        return false;
      }
      var faultyNodes = faultyNodes(at);
      String asked = clients.getOrDefault(client(write), "");
      return faultyNodes.size() < nodes.size()
          && !faultyNodes.contains(asked)
          && leader(at).map(who -> !isSlow(who, faultyNodes, at)).orElse(true);
    }

    /**
     * Returns whether no fault began or ended, from one election's time before the write until its
     * end.
     */
    private boolean isSteady(long at) {
      long from = at - GRACE.toNanos() / 1000;
      return faults.times().subSet(from, false, at + boundNanos / 1000, true).isEmpty();
    }

    /**
     * Returns the faulty nodes: the smallest set without which the rest is healthy, or the union if
     * there are several. Returns all nodes if no minority suffices.
     */
    private SortedSet<String> faultyNodes(long at) {
      var explanations = new ArrayList<List<String>>();
      for (List<String> some : minorities) {
        if (explanations.stream().noneMatch(some::containsAll)
            && faults.areWell(nodes.stream().filter(it -> !some.contains(it)).toList(), at)) {
          explanations.add(some);
        }
      }
      return new TreeSet<>(
          explanations.isEmpty() ? nodes : explanations.stream().flatMap(List::stream).toList());
    }

    private boolean isSlow(String leader, SortedSet<String> faultyNodes, long at) {
      return faultyNodes.contains(leader)
          && nodes.stream()
              .anyMatch(
                  node ->
                      faults.link(leader, node).at(at).isSlow()
                          || faults.link(node, leader).at(at).isSlow());
    }

    private Optional<String> leader(long at) {
      return Optional.ofNullable(leaders.floorEntry(at)).map(Map.Entry::getValue);
    }

    private boolean isInTime(Call write) {
      return Values.ok(write)
          && Values.result(write).timeNanos() - write.invocation().timeNanos() <= boundNanos;
    }

    private static String client(Call write) {
      JsonNode value = write.argument().path("value");
      String text = value.isArray() ? value.path(1).asText() : value.asText();
      return text.replaceFirst("/.*", "");
    }
  }
}
