package dev.troupe.checkers.graph;

import java.util.Arrays;

/**
 * A directed graph with typed edges. It is frozen when the outgoing edges of a node are first read.
 *
 * <p>An edge's kind is one bit, so a set of kinds is a mask. Edges that leave a joint have the kind
 * {@link #VIA}, which every mask contains, so a path through a joint has the kind of the entering
 * edge.
 */
public final class Digraph {
  /** The kind of edges that leave a joint. */
  public static final int VIA = 1 << 30;

  private int nodes;
  private final int proper;
  private int edges;
  private int[] from = new int[64];
  private int[] to = new int[64];
  private int[] kind = new int[64];
  private int[] first;
  private int[] out;

  /**
   * Creates a graph without edges.
   *
   * @param proper the number of nodes other than joints; they are numbered from 0
   */
  public Digraph(int proper) {
    this.proper = proper;
    this.nodes = proper;
  }

  /** Adds a joint: an auxiliary node that only forwards an ordering. */
  public int joint() {
    requireGrowing();
    return nodes++;
  }

  public boolean isJoint(int node) {
    return node >= proper;
  }

  /**
   * Adds an edge.
   *
   * @param kind one bit; ignored for an edge that leaves a joint
   * @return the edge's number, from 0
   */
  public int edge(int source, int target, int kind) {
    requireGrowing();
    if (edges == from.length) {
      from = Arrays.copyOf(from, edges * 2);
      to = Arrays.copyOf(to, edges * 2);
      this.kind = Arrays.copyOf(this.kind, edges * 2);
    }
    from[edges] = source;
    to[edges] = target;
    this.kind[edges] = isJoint(source) ? VIA : kind;
    return edges++;
  }

  /** Returns the number of nodes, including joints. */
  public int nodes() {
    return nodes;
  }

  /** Returns the number of nodes other than joints. */
  public int proper() {
    return proper;
  }

  public int edges() {
    return edges;
  }

  public int from(int edge) {
    return from[edge];
  }

  public int to(int edge) {
    return to[edge];
  }

  public int kind(int edge) {
    return kind[edge];
  }

  /** Returns whether the mask contains the edge's kind. */
  public boolean in(int edge, int mask) {
    return (kind[edge] & (mask | VIA)) != 0;
  }

  /** Returns the node's out-degree. */
  public int degree(int node) {
    freeze();
    return first[node + 1] - first[node];
  }

  /** Returns the node's n-th outgoing edge, from 0. */
  public int out(int node, int n) {
    return out[first[node] + n];
  }

  private void requireGrowing() {
    if (out != null) {
      throw new IllegalStateException("the graph is frozen: add everything before you ask it");
    }
  }

  /** Indexes the edges by source, keeping their order. */
  private void freeze() {
    if (out != null) {
      return;
    }
    first = new int[nodes + 1];
    for (int e = 0; e < edges; e++) {
      first[from[e] + 1]++;
    }
    for (int n = 0; n < nodes; n++) {
      first[n + 1] += first[n];
    }
    out = new int[edges];
    int[] next = Arrays.copyOf(first, nodes);
    for (int e = 0; e < edges; e++) {
      out[next[from[e]]++] = e;
    }
  }
}
