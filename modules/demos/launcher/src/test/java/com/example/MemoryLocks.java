package com.example;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.core.extension.Troupe;
import dev.troupe.workload.Client;
import dev.troupe.workload.Operation;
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

  /** This earlier one loses its replies at first, and retries until it succeeds. */
  private static final int RETRYING_TURN = 55;

  /** It is only used in the simulation, which has one thread. */
  static final class Node {
    private final ActorSystem<?> system;
    private final int idleTurns;
    private int latestTurn;
    private boolean isLocked;
    private int repeats;
    private int pings;

    Node(ActorSystem<?> system) {
      this.system = system;
      this.idleTurns = system.settings().config().getInt("locks.turns");
    }

    CompletionStage<Boolean> ping(int turn) {
      return turn == RETRYING_TURN && ++pings == 1
          ? failedStage(new TimeoutException("lost"))
          : completedStage(true);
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
    var ping = plan.operation("ping", Integer.class, Node::ping);
    plan.clients(
        client ->
            client.turn() % 10 == RETRYING_TURN % 10
                ? client.callUntilSucceeded(ping, client.turn())
                : client
                    .call(use, client.turn())
                    .exceptionallyCompose(_ -> requireNoRepeat(client, repeats)));
    plan.audit(repeats);
    plan.expect(
        "nothing-repeated",
        run -> run.audited(repeats).forEach(it -> run.check(it.result() == 0, "%s", it)));
  }

  /** Reads twice, so that a repeat that began at the failure would have arrived. */
  private static CompletionStage<Void> requireNoRepeat(
      Client client, Operation<Void, Integer> repeats) {
    return client
        .call(repeats)
        .thenCompose(_ -> client.call(repeats))
        .thenAccept(count -> assertThat(count).as("repeats during a turn").isZero());
  }
}
