package dev.troupe.management.endpoints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.replication.antientropy.AntiEntropy;
import dev.troupe.replication.antientropy.AntiEntropy.GetProgress;
import dev.troupe.replication.antientropy.AntiEntropy.Progress;
import dev.troupe.replication.antientropy.AntiEntropy.Repair;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The HTTP endpoints that start anti-entropy on this node and show its progress. */
public final class RepairEndpoints {

  record RepairBody(
      String node, long comparisons, long done, long brought, long sent, List<String> silent) {}

  public static final List<Endpoint<RepairEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      RepairBody.class,
                      "/repair",
                      (endpoints, params) ->
                          endpoints.respond(endpoints.antiEntropy.ask(Repair::new))))),
          Endpoint.get(
              RepairBody.class,
              "/repair",
              (endpoints, params) ->
                  endpoints.respond(endpoints.antiEntropy.query(GetProgress::new))));

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final NodeId self;
  private final LocalActor<AntiEntropy.Command> antiEntropy;

  /**
   * @param isReplica whether this node stores keys
   */
  public RepairEndpoints(ActorSystem<?> system, NodeContext node, boolean isReplica) {
    String off = node.id() + " stores no keys: ask one of the nodes in troupe.store.nodes";
    this.self = node.id();
    this.antiEntropy =
        new ActorClient(system, node, TIMEOUT)
            .local(AntiEntropy.KEY, "anti-entropy")
            .runningIf(isReplica, 400, off);
  }

  private CompletionStage<Response> respond(CompletionStage<Progress> reply) {
    return reply.thenApply(this::body).thenApply(Response::ok);
  }

  private RepairBody body(Progress it) {
    var silent = it.silent().stream().map(NodeId::name).toList();
    return new RepairBody(
        self.name(), it.comparisons(), it.done(), it.brought(), it.sent(), silent);
  }
}
