package dev.troupe.checkers.txn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Variations;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation.Type;
import dev.troupe.checkers.txn.ToyStore.Isolation;
import dev.troupe.checkers.txn.ToyStore.Plan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The names of cycles against listing all simple cycles of a graph made edge by edge. For histories
 * whose transactions each end well and touch a key with one micro-operation at most; there is no
 * own append to leave out of a read.
 */
class CyclesBruteForceTest {
  private static final int SEEDS = 30_000;
  private static final List<String> NAMES =
      List.of("G0", "G1c", "G-single", "G-nonadjacent", "G2-item");

  private record Edge(int from, int to, String kind) {}

  @Tag("slow")
  @Test
  void cycleKindsMatchABruteForceEnumeration() {
    Map<String, Integer> seen = new LinkedHashMap<>();
    int judged = 0;
    int clean = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Isolation isolation = seed % 2 == 0 ? Isolation.DIRTY : Isolation.READ_COMMITTED;
      History history = ToyStore.run(new Plan(isolation, 6, 4, 3, 5, 0, 0, 0, true), seed);
      List<List<JsonNode>> txns = simple(history);
      if (txns.isEmpty()) {
        continue;
      }
      judged++;
      TreeSet<String> expected = allNames(edges(txns));
      CheckResult result = new ListAppend(Level.SERIALIZABLE).check(history);
      TreeSet<String> found = new TreeSet<>();
      for (String line : result.evidence()) {
        found.add(line.substring(0, line.indexOf(':')));
      }
      found.retainAll(NAMES);
      found.forEach(name -> seen.merge(name, 1, Integer::sum));
      clean += found.isEmpty() ? 1 : 0;
      // Beside what already rules out snapshot isolation these need not be named, see the card.
      if (expected.contains("G0") || expected.contains("G1c") || expected.contains("G-single")) {
        expected.remove("G-nonadjacent");
      }
      if (expected.contains("G-single") && !found.contains("G2-item")) {
        expected.remove("G2-item");
      }
      assertThat(found)
          .as("seed %d: %s%n%s", seed, result, Variations.text(history))
          .isEqualTo(expected);
    }
    System.out.printf("cycles: %,d histories, %d without, %s%n", judged, clean, seen);
    assertThat(judged).isGreaterThan(SEEDS / 10);
    assertThat(clean).isBetween(judged / 10, judged * 9 / 10);
    assertThat(seen).containsKeys("G0", "G1c", "G-single", "G2-item");
  }

  /** The micro-operations of each transaction; none when the history is not of the simple kind. */
  private static List<List<JsonNode>> simple(History history) {
    List<List<JsonNode>> txns = new ArrayList<>();
    for (Call call : history.calls("txn")) {
      List<JsonNode> steps = new ArrayList<>();
      List<String> keys = new ArrayList<>();
      if (call.outcome() != Type.OK) {
        return List.of();
      }
      for (JsonNode step : call.completion().orElseThrow().value()) {
        if (keys.contains(step.path(1).asText())) {
          return List.of();
        }
        keys.add(step.path(1).asText());
        steps.add(step);
      }
      txns.add(steps);
    }
    return txns;
  }

  private static List<Edge> edges(List<List<JsonNode>> txns) {
    List<Edge> edges = new ArrayList<>();
    for (int k = 0; k < 3; k++) {
      String key = "k" + k;
      JsonNode longest = null;
      for (List<JsonNode> txn : txns) {
        JsonNode read = step(txn, "r", key);
        if (read != null && (longest == null || read.size() > longest.size())) {
          longest = read;
        }
      }
      if (longest == null) {
        continue;
      }
      List<Integer> writers = new ArrayList<>();
      longest.forEach(element -> writers.add(writer(txns, key, element)));
      List<Integer> unread = new ArrayList<>();
      for (int t = 0; t < txns.size(); t++) {
        if (step(txns.get(t), "append", key) != null && !writers.contains(t)) {
          unread.add(t);
        }
      }
      for (int place = 1; place < writers.size(); place++) {
        edges.add(new Edge(writers.get(place - 1), writers.get(place), "ww"));
      }
      for (int t : unread) {
        if (!writers.isEmpty()) {
          edges.add(new Edge(writers.getLast(), t, "ww"));
        }
      }
      for (int t = 0; t < txns.size(); t++) {
        JsonNode read = step(txns.get(t), "r", key);
        if (read == null) {
          continue;
        }
        if (!read.isEmpty()) {
          edges.add(new Edge(writers.get(read.size() - 1), t, "wr"));
        }
        if (read.size() < writers.size()) {
          edges.add(new Edge(t, writers.get(read.size()), "rw"));
        } else {
          for (int u : unread) {
            edges.add(new Edge(t, u, "rw"));
          }
        }
      }
    }
    return edges;
  }

  private static JsonNode step(List<JsonNode> txn, String kind, String key) {
    for (JsonNode step : txn) {
      if (step.path(0).asText().equals(kind) && step.path(1).asText().equals(key)) {
        return step.path(2);
      }
    }
    return null;
  }

  private static int writer(List<List<JsonNode>> txns, String key, JsonNode element) {
    for (int t = 0; t < txns.size(); t++) {
      if (element.equals(step(txns.get(t), "append", key))) {
        return t;
      }
    }
    throw new AssertionError(key + " " + element);
  }

  private static TreeSet<String> allNames(List<Edge> edges) {
    TreeSet<String> names = new TreeSet<>();
    for (Edge first : edges) {
      extend(edges, new ArrayList<>(List.of(first)), names);
    }
    return names;
  }

  /** Each simple cycle is met once for each of its edges; that does no harm. */
  private static void extend(List<Edge> edges, List<Edge> path, TreeSet<String> names) {
    for (Edge next : edges) {
      if (next.from() != path.getLast().to()) {
        continue;
      }
      if (next.to() == path.getFirst().from()) {
        path.add(next);
        names.addAll(names(path.stream().map(Edge::kind).toList()));
        path.removeLast();
      } else if (path.stream().noneMatch(e -> e.from() == next.to() || e.to() == next.to())) {
        path.add(next);
        extend(edges, path, names);
        path.removeLast();
      }
    }
  }

  /** A cycle with several rw is a G2-item; if no two of them meet, it is worse as well. */
  private static List<String> names(List<String> kinds) {
    long rw = kinds.stream().filter("rw"::equals).count();
    if (rw == 0) {
      return List.of(kinds.contains("wr") ? "G1c" : "G0");
    }
    if (rw == 1) {
      return List.of("G-single");
    }
    for (int i = 0; i < kinds.size(); i++) {
      if (kinds.get(i).equals("rw") && kinds.get((i + 1) % kinds.size()).equals("rw")) {
        return List.of("G2-item");
      }
    }
    return List.of("G2-item", "G-nonadjacent");
  }
}
