package dev.troupe.checkers.txn;

import static dev.troupe.checkers.txn.Dependencies.PROCESS;
import static dev.troupe.checkers.txn.Dependencies.REALTIME;
import static dev.troupe.checkers.txn.Dependencies.RW;
import static dev.troupe.checkers.txn.Dependencies.UPDATE;
import static dev.troupe.checkers.txn.Dependencies.WR;
import static dev.troupe.checkers.txn.Dependencies.WW;

import dev.troupe.checkers.graph.Components;
import dev.troupe.checkers.graph.Digraph;
import dev.troupe.checkers.graph.Paths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds one short cycle of each kind in each strongly connected component. */
final class Cycles {
  /** The number of cycles per component from which the shortest is chosen. */
  private static final int COMPARED = 64;

  private final Dependencies dependencies;
  private final Digraph graph;
  private final List<Finding> findings = new ArrayList<>();

  private Cycles(Dependencies dependencies) {
    this.dependencies = dependencies;
    this.graph = dependencies.graph();
  }

  static List<Finding> of(Dependencies dependencies) {
    Cycles cycles = new Cycles(dependencies);
    cycles.search();
    return cycles.findings;
  }

  private void search() {
    Components items = new Components(graph, WW | WR | RW);
    boolean g0 = report(Anomaly.G0, WW, WW);
    boolean g1c = report(Anomaly.G1C, WR, WW | WR);
    Components informed = new Components(graph, WW | WR);
    Paths back = new Paths(graph, WW | WR, informed);
    boolean single =
        report(Anomaly.G_SINGLE, best(RW, items, back, cycle -> true)) || reportUpdates();
    if (!g0 && !g1c && !single) {
      new Nonadjacent(graph, items).find().ifPresent(cycle -> add(Anomaly.G_NONADJACENT, cycle));
    }
    Paths around = new Paths(graph, WW | WR | RW, items);
    report(Anomaly.G2_ITEM, best(RW, items, around, cycle -> count(cycle, RW) > 1));
    report(Anomaly.PROCESS_CYCLE, PROCESS, WW | WR | RW | PROCESS);
    report(Anomaly.REALTIME_CYCLE, REALTIME, WW | WR | RW | REALTIME);
  }

  /** Whichever of the unread appends came first, there is a cycle with a single rw. */
  private boolean reportUpdates() {
    int order = WW | WR | UPDATE;
    Paths back = new Paths(graph, order, new Components(graph, order));
    Components knots = new Components(graph, order | RW);
    return report(Anomaly.G_SINGLE, best(RW | UPDATE, knots, back, cycle -> true));
  }

  /** Reports cycles that start with an edge of one kind and use only the kinds in a mask. */
  private boolean report(Anomaly anomaly, int first, int mask) {
    Components components = new Components(graph, mask);
    Paths paths = new Paths(graph, mask, components);
    return report(anomaly, best(first, components, paths, cycle -> true));
  }

  private boolean report(Anomaly anomaly, Collection<List<Integer>> cycles) {
    cycles.forEach(cycle -> add(anomaly, cycle));
    return !cycles.isEmpty();
  }

  private void add(Anomaly anomaly, List<Integer> cycle) {
    findings.add(Finding.cycle(anomaly, dependencies.explain(cycle)));
  }

  /** Returns, per component, the shortest matching cycle that starts with an edge of this kind. */
  private Collection<List<Integer>> best(
      int first, Components knots, Paths paths, Predicate<List<Integer>> wanted) {
    TreeMap<Integer, List<Integer>> best = new TreeMap<>();
    TreeMap<Integer, Integer> compared = new TreeMap<>();
    for (int edge = 0; edge < graph.edges(); edge++) {
      if ((graph.kind(edge) & first) == 0 || !knots.together(graph.from(edge), graph.to(edge))) {
        continue;
      }
      int knot = knots.of(graph.from(edge));
      if (compared.getOrDefault(knot, 0) >= COMPARED) {
        continue;
      }
      List<Integer> cycle = paths.cycle(edge);
      if (!cycle.isEmpty() && wanted.test(cycle)) {
        compared.merge(knot, 1, Integer::sum);
        best.merge(knot, cycle, this::shorter);
      }
    }
    return best.values();
  }

  private List<Integer> shorter(List<Integer> a, List<Integer> b) {
    return Paths.length(graph, b) < Paths.length(graph, a) ? b : a;
  }

  private int count(List<Integer> cycle, int kind) {
    return (int) cycle.stream().filter(edge -> graph.kind(edge) == kind).count();
  }
}
