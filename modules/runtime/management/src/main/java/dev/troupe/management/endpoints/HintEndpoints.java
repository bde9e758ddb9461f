package dev.troupe.management.endpoints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.Hints.Figures;
import dev.troupe.replication.hints.Hints.LeftOver;
import dev.troupe.replication.hints.Hints.TargetFigures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The HTTP endpoints that show this node's hints. */
public final class HintEndpoints {

  record HintsBody(String node, List<TargetBody> targets) {}

  record TargetBody(
      String target,
      long waiting,
      long bytes,
      long stored,
      long replayed,
      long expired,
      long leftOver) {}

  record LeftOverBody(String target, List<String> keys, List<Integer> partitions) {}

  public static final List<Endpoint<HintEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(HintsBody.class, "/hints", (hints, params) -> hints.figures()),
          Endpoint.get(
              LeftOverBody.class,
              "/hints/{node}",
              (hints, params) -> hints.leftOver(params.part("node"))));

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final String WHO = "hinted handoff";

  private final NodeId self;
  private final ActorClient actors;
  private final List<NodeId> nodes;

  /**
   * @param nodes the nodes of the store; empty if this cluster has none
   */
  public HintEndpoints(ActorSystem<?> system, NodeContext node, List<NodeId> nodes) {
    this.self = node.id();
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.nodes = List.copyOf(nodes);
    if (!nodes.isEmpty()) {
      actors.discover(Hints.KEY, self);
    }
  }

  /**
   * Returns the metrics of the hints for each target, or 503 if this node runs no hinted handoff.
   *
   * @throws BadRequest if this cluster has no store
   */
  public CompletionStage<Response> figures() {
    refuseWithoutStore();
    return ActorClient.respond(
        actors.ask(
            Hints.KEY,
            self,
            WHO,
            (ActorRef<Figures> to) -> (Hints.Command) new Hints.GetFigures(to)),
        found ->
            Response.ok(
                new HintsBody(
                    found.node().name(),
                    found.targets().stream().map(HintEndpoints::target).toList())));
  }

  private static TargetBody target(TargetFigures it) {
    return new TargetBody(
        it.target().name(),
        it.waiting(),
        it.bytes(),
        it.stored(),
        it.replayed(),
        it.expired(),
        it.marked());
  }

  /**
   * Returns the keys that wait for anti-entropy because their hints for this target were dropped,
   * or 404 if it is not a node of the store.
   *
   * @throws BadRequest if this cluster has no store
   */
  public CompletionStage<Response> leftOver(String target) {
    refuseWithoutStore();
    var found = nodes.stream().filter(node -> node.name().equals(target)).findFirst();
    if (found.isEmpty()) {
      return CompletableFuture.completedFuture(
          Response.error(
              404, "'%s' is not a node of the store. Its nodes are %s.".formatted(target, nodes)));
    }
    NodeId home = found.get();
    return ActorClient.respond(
        actors.ask(
            Hints.KEY,
            self,
            WHO,
            (ActorRef<LeftOver> to) -> (Hints.Command) new Hints.GetLeftOver(home, to)),
        missed ->
            Response.ok(
                new LeftOverBody(missed.target().name(), missed.keys(), missed.partitions())));
  }

  private void refuseWithoutStore() {
    if (nodes.isEmpty()) {
      throw new BadRequest("This cluster has no store: troupe.store.nodes is empty.");
    }
  }
}
