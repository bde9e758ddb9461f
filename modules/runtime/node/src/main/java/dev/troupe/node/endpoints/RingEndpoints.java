package dev.troupe.node.endpoints;

import dev.troupe.consensus.replicatedlog.Forwarder;
import dev.troupe.consensus.replicatedlog.ReplicatedLog;
import dev.troupe.coordination.Coordination;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.management.endpoints.LocalActor;
import dev.troupe.replication.partition.Partitioning;
import dev.troupe.replication.partition.Partitioning.GetRing;
import dev.troupe.replication.partition.Partitioning.Join;
import dev.troupe.replication.partition.Partitioning.Leave;
import dev.troupe.replication.partition.Partitioning.Ring;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The HTTP endpoints that show and change an agreed ring. */
public final class RingEndpoints {

  record RingBody(int partitions, int moving, List<NodeBody> nodes, Optional<String> warning) {}

  record NodeBody(String node, String part, int partitions) {}

  static final List<Endpoint<RingEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(
              RingBody.class,
              "/ring",
              (endpoints, params) -> endpoints.respond(endpoints.partitioning.query(GetRing::new))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      RingBody.class,
                      "/ring/{node}",
                      (endpoints, params) -> endpoints.join(node(params))))),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.delete(
                      RingBody.class,
                      "/ring/{node}?gone=false",
                      (endpoints, params) -> endpoints.leave(node(params), params.flag("gone"))))));

  /** Equal to the time for which a node retries a change of the ring. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String FIXED =
      "%s stores no keys, or its ring is fixed. Set troupe.store.ring = agreed to let nodes join and leave.";

  private static final String STILL_VOTING =
      "Nodes %s were removed from the ring but are still voters of the group coordination, and the ring cannot change without a majority of its voters. Do not stop them yet: a node that stays in the ring and does not vote takes over each vote within seconds. If this warning remains, add a node to the ring, or remove the voter with DELETE /groups/coordination/members/NODE.";

  private final NodeId self;
  private final LocalActor<Partitioning.Command> partitioning;
  private final ActorClient statusClient;

  RingEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.self = node.id();
    this.partitioning =
        new ActorClient(system, node, TIMEOUT)
            .local(Partitioning.KEY, "the ring")
            .runningIf(settings.sharesRing(), 400, FIXED.formatted(self));
    this.statusClient = new ActorClient(system, node, Duration.ofSeconds(1));
    if (settings.sharesRing()) {
      statusClient.discover(Forwarder.key(Coordination.GROUP), self);
    }
  }

  private static NodeId node(RequestParams params) {
    try {
      return new NodeId(params.part("node"));
    } catch (IllegalArgumentException e) {
      throw new BadRequest("node: " + e.getMessage());
    }
  }

  private CompletionStage<Response> join(NodeId node) {
    String unknown = "No store node named %s was discovered: start it first".formatted(node);
    return partitioning
        .require()
        .isDiscovered(Partitioning.KEY, node)
        .thenAccept(isKnown -> RequestFailed.unless(isKnown, 404, unknown))
        .thenCompose(known -> ask(to -> new Join(node, to)));
  }

  private CompletionStage<Response> leave(NodeId node, boolean gone) {
    return partitioning
        .query(GetRing::new)
        .thenApply(ring -> ring.kept().stream().anyMatch(kept -> kept.node().equals(node)))
        .thenAccept(isKnown -> RequestFailed.unless(isKnown, 404, node + " is not in the ring"))
        .thenCompose(known -> ask(to -> new Leave(node, gone, to)));
  }

  private CompletionStage<Response> ask(Function<ActorRef<Ring>, Partitioning.Command> question) {
    return respond(partitioning.ask(question));
  }

  private CompletionStage<Response> respond(CompletionStage<Ring> reply) {
    return reply.thenCompose(ring -> leavingVoters(ring).thenApply(voters -> answer(ring, voters)));
  }

  /**
   * Returns the nodes that leave the ring but still vote on it; none if the group does not reply.
   */
  private CompletionStage<List<NodeId>> leavingVoters(Ring ring) {
    var leaving =
        ring.kept().stream()
            .filter(it -> it.part() != Partitioning.Part.IN)
            .map(Partitioning.Kept::node)
            .toList();
    if (leaving.isEmpty()) {
      return CompletableFuture.completedFuture(leaving);
    }
    CompletionStage<ReplicatedLog.Reply> status =
        statusClient.query(
            Forwarder.key(Coordination.GROUP),
            self,
            Coordination.GROUP,
            to -> new ReplicatedLog.GetStatus(0, to));
    return status.handle(
        (reply, timeout) ->
            reply instanceof ReplicatedLog.Status group
                ? leaving.stream().filter(group.members()::isVoter).toList()
                : List.of());
  }

  private static Response answer(Ring ring, List<NodeId> leavingVoters) {
    var nodes =
        ring.kept().stream()
            .map(
                kept ->
                    new NodeBody(
                        kept.node().name(),
                        kept.part().name().toLowerCase(Locale.ROOT),
                        kept.partitions()))
            .toList();
    var warning =
        leavingVoters.stream().findAny().map(any -> STILL_VOTING.formatted(leavingVoters));
    return Response.ok(new RingBody(ring.partitions(), ring.moving(), nodes, warning));
  }
}
