package dev.troupe.cli.up;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Generates random sequences of console commands. Each sequence ends with a majority of the nodes
 * running, and the next starts from there. Within a sequence, even all nodes may be down.
 */
final class RandomCommands {

  /**
   * @param pause the delay before the command
   */
  record Typed(Duration pause, String command, String node) {
    String line() {
      return command + " " + node;
    }
  }

  private enum Condition {
    RUNNING,
    PAUSED,
    DOWN
  }

  private static final int MAX = 8;

  /** Longer than it takes to down a silent node and for the remaining minority to exit. */
  private static final int LONGEST_MILLIS = 15_000;

  private final RandomGenerator random;
  private final Map<String, Condition> nodes = new LinkedHashMap<>();

  RandomCommands(List<String> nodes, long seed) {
    this.random = new SplittableRandom(seed);
    nodes.forEach(node -> this.nodes.put(node, Condition.RUNNING));
  }

  /** Returns the nodes that are running after all commands generated so far. */
  List<String> running() {
    return nodes.keySet().stream().filter(node -> nodes.get(node) == Condition.RUNNING).toList();
  }

  List<Typed> next() {
    var sequence = new ArrayList<Typed>();
    for (int left = 1 + random.nextInt(MAX); left > 0; left--) {
      sequence.add(any(one(List.copyOf(nodes.keySet()))));
    }
    while (2 * running().size() <= nodes.size()) {
      List<String> others = new ArrayList<>(nodes.keySet());
      others.removeAll(running());
      sequence.add(back(one(others)));
    }
    return sequence;
  }

  private Typed any(String node) {
    boolean crash = random.nextBoolean();
    return switch (nodes.get(node)) {
      case RUNNING -> crash ? crashed(node) : typed("pause", node, Condition.PAUSED);
      case PAUSED -> crash ? crashed(node) : back(node);
      case DOWN -> back(node);
    };
  }

  private Typed crashed(String node) {
    return typed("crash", node, Condition.DOWN);
  }

  private Typed back(String node) {
    return typed(
        nodes.get(node) == Condition.PAUSED ? "resume" : "restart", node, Condition.RUNNING);
  }

  private Typed typed(String command, String node, Condition after) {
    nodes.put(node, after);
    // Short and long pauses are equally likely, because bugs hide at both time scales.
    int max = random.nextBoolean() ? 1_000 : LONGEST_MILLIS;
    return new Typed(Duration.ofMillis(random.nextInt(max)), command, node);
  }

  private String one(List<String> of) {
    return of.get(random.nextInt(of.size()));
  }
}
