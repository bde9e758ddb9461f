package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Each turn uses an entity of its own, and one of them times out. If {@code locks.kept} is on, it
 * goes on doing so until its node restarts. No node may get a request twice before an audit.
 */
final class MemoryLocks implements Workload<MemoryLocks.Node> {
  /** In a {@code ClusterCheck}, this is a further turn after a first stage of twenty seconds. */
  private static final int LOCKED_TURN = 70;

  /** It is only used in the simulation, which has one thread. */
  static final class Node {
    private final boolean keepsLock;
    private int latestTurn;
    private boolean isLocked;
    private int repeats;

    Node(boolean keepsLock) {
      this.keepsLock = keepsLock;
    }

    CompletionStage<Boolean> use(int turn) {
      boolean isRepeat = turn <= latestTurn;
      repeats += isRepeat ? 1 : 0;
      latestTurn = Math.max(latestTurn, turn);
      if (turn == LOCKED_TURN && (!isRepeat || isLocked)) {
        isLocked = keepsLock;
        return failedStage(new TimeoutException("no reply"));
      }
      return completedStage(true);
    }
  }

  @Override
  public String configResource() {
    return "troupe-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    return new Node(guardian.getSystem().settings().config().getBoolean("locks.kept"));
  }

  @Override
  public void define(Plan<Node> plan) {
    var use = plan.operation("use", Integer.class, Node::use);
    var repeats = plan.query("repeats", Integer.class, node -> completedStage(node.repeats));
    plan.clients(client -> client.call(use, client.turn()));
    plan.audit(repeats);
    plan.expect(
        "nothing-repeated",
        run -> run.audited(repeats).forEach(it -> run.check(it.result() == 0, "%s", it)));
  }
}
