package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.core.extension.Troupe;
import dev.troupe.workload.Plan;
import dev.troupe.workload.Workload;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Each turn uses an entity of its own, and one of them times out. It goes on doing so until its
 * node restarts, or until it has been idle for {@code locks.turns} turns and is passivated.
 */
final class MemoryLocks implements Workload<MemoryLocks.Node> {
  /** In a {@code ClusterCheck}, this is a further turn after a first stage of twenty seconds. */
  private static final int LOCKED_TURN = 70;

  /** It is only used in the simulation, which has one thread. */
  static final class Node {
    private final ActorSystem<?> system;
    private final int idleTurns;
    private int latestTurn;
    private boolean isLocked;
    private int repeats;

    Node(ActorSystem<?> system) {
      this.system = system;
      this.idleTurns = system.settings().config().getInt("locks.turns");
    }

    CompletionStage<Boolean> use(int turn) {
      if (turn <= latestTurn) {
        repeats++;
        Troupe.get(system).node().trace().emit("repeated");
      }
      boolean locks = turn == LOCKED_TURN && turn > latestTurn;
      latestTurn = Math.max(latestTurn, turn);
      isLocked = locks || (isLocked && latestTurn < LOCKED_TURN + idleTurns);
      return isLocked && turn == LOCKED_TURN
          ? failedStage(new TimeoutException("no reply"))
          : completedStage(true);
    }
  }

  @Override
  public String configResource() {
    return "troupe-cluster.conf";
  }

  @Override
  public Node start(ActorContext<?> guardian) {
    return new Node(guardian.getSystem());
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
