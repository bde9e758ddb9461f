package dev.troupe.scenarios.resilience;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.node.Roles;
import dev.troupe.replication.balance.Balancer;
import dev.troupe.replication.balance.Balancer.Policy;
import dev.troupe.replication.gather.Gather;
import dev.troupe.resilience.Guard.Call;
import dev.troupe.scenarios.resilience.Service.Answer;
import dev.troupe.scenarios.resilience.Service.One;
import dev.troupe.scenarios.resilience.Service.Others;
import dev.troupe.scenarios.resilience.Users.Wants;
import dev.troupe.scenarios.resilience.checkers.Served;
import dev.troupe.scenarios.stage.Job;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;

/** The workloads of a service that calls all others: one per request, or all at once. */
public final class Spreading {

  private static final int FEWEST = 3;

  private Spreading() {}

  /** The backends are equivalent. */
  public static Job balancing() {
    return Services.job("balancing", balanced(Policy.POWER_OF_TWO_CHOICES))
        .fewest(FEWEST)
        .twin("balance", "backends are chosen round-robin", balanced(Policy.ROUND_ROBIN))
        .checkedBy(Served.most());
  }

  private static Roles balanced(Policy policy) {
    return Services.fan(
        new Wants(60, 0), (system, node, config, others) -> spread(node, others, policy));
  }

  private static Others spread(NodeContext node, List<NodeId> others, Policy policy) {
    var balancer = new Balancer<NodeId>(policy, node.random("balancer"));
    var weights = new LinkedHashMap<NodeId, Integer>();
    others.forEach(other -> weights.put(other, 1));
    balancer.among(weights);
    return (deadline, one) -> balancer.call(other -> one.ask(other, deadline));
  }

  /** Each backend has one partition of the result. */
  public static Job gathering() {
    var wants = new Wants(20, 0);
    return Services.job("gathering", Services.fan(wants, Spreading::whatComes))
        .fewest(FEWEST)
        .twin(
            "gather",
            "there is no reply until all partitions have replied",
            Services.fan(wants, Spreading::whole))
        .checkedBy(Served.most());
  }

  private static Others whatComes(
      ActorSystem<?> system, NodeContext node, Config config, List<NodeId> others) {
    return (deadline, one) ->
        Gather.all(system, deadline, calls(others, one))
            .thenCompose(
                gathered ->
                    gathered.answers().isEmpty()
                        ? CompletableFuture.failedFuture(
                            new IllegalStateException("no partition replied"))
                        : CompletableFuture.completedFuture(gathered));
  }

  private static Map<NodeId, Call<Answer>> calls(List<NodeId> others, One one) {
    var calls = new LinkedHashMap<NodeId, Call<Answer>>();
    others.forEach(other -> calls.put(other, left -> one.ask(other, left)));
    return calls;
  }

  private static Others whole(
      ActorSystem<?> system, NodeContext node, Config config, List<NodeId> others) {
    return (deadline, one) ->
        CompletableFuture.allOf(
            others.stream()
                .map(other -> one.ask(other, deadline).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
  }
}
