package dev.troupe.checkers.graph;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Finds shortest paths over the edge kinds in a mask, by 0-1 breadth-first search: edges that leave
 * a joint cost nothing. Its arrays are reused between searches.
 */
public final class Paths {
  private final Digraph graph;
  private final int mask;
  private final Components components;
  private final int[] round;
  private final int[] distance;
  private final int[] cameBy;
  private int now;

  /**
   * @param components those of the same graph and mask
   */
  public Paths(Digraph graph, int mask, Components components) {
    this.graph = graph;
    this.mask = mask;
    this.components = components;
    this.round = new int[graph.nodes()];
    this.distance = new int[graph.nodes()];
    this.cameBy = new int[graph.nodes()];
  }

  /**
   * Returns the edges of a shortest path; empty if there is none, or if source and target are
   * equal.
   */
  public List<Integer> shortest(int source, int target) {
    if (source == target || components.of(source) < components.of(target)) {
      return List.of(); // component numbers never increase along an edge
    }
    now++;
    ArrayDeque<Integer> queue = new ArrayDeque<>();
    reach(source, 0, -1);
    queue.add(source);
    while (!queue.isEmpty()) {
      int node = queue.poll();
      if (node == target) {
        return backwards(source, target);
      }
      int cost = graph.isJoint(node) ? 0 : 1;
      for (int n = 0; n < graph.degree(node); n++) {
        int edge = graph.out(node, n);
        int next = graph.to(edge);
        int length = distance[node] + cost;
        if (!graph.in(edge, mask)
            || components.of(next) < components.of(target)
            || (round[next] == now && distance[next] <= length)) {
          continue;
        }
        reach(next, length, edge);
        if (cost == 0) {
          queue.addFirst(next);
        } else {
          queue.addLast(next);
        }
      }
    }
    return List.of();
  }

  /**
   * Returns the edges of a shortest cycle that starts with this edge and continues within the mask;
   * empty if there is none.
   */
  public List<Integer> cycle(int first) {
    List<Integer> rest = shortest(graph.to(first), graph.from(first));
    if (rest.isEmpty()) {
      return List.of();
    }
    List<Integer> cycle = new ArrayList<>();
    cycle.add(first);
    cycle.addAll(rest);
    return cycle;
  }

  /** Returns the length of a cycle without its joints. */
  public static int length(Digraph graph, List<Integer> cycle) {
    return (int) cycle.stream().filter(edge -> !graph.isJoint(graph.from(edge))).count();
  }

  /** The first and the last edge of a path that passes only joints. They can be the same. */
  public record Hop(int first, int last) {}

  /** Splits a path at the nodes that are not joints. */
  public static List<Hop> hops(Digraph graph, List<Integer> path) {
    List<Hop> hops = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < path.size(); i++) {
      if (!graph.isJoint(graph.to(path.get(i)))) {
        hops.add(new Hop(path.get(start), path.get(i)));
        start = i + 1;
      }
    }
    return hops;
  }

  private void reach(int node, int length, int edge) {
    round[node] = now;
    distance[node] = length;
    cameBy[node] = edge;
  }

  private List<Integer> backwards(int source, int target) {
    List<Integer> path = new ArrayList<>();
    for (int node = target; node != source; node = graph.from(cameBy[node])) {
      path.add(cameBy[node]);
    }
    Collections.reverse(path);
    return path;
  }
}
