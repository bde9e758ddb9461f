package dev.troupe.management.endpoints;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.replication.hints.Hints;
import dev.troupe.replication.hints.Hints.Figures;
import dev.troupe.replication.hints.Hints.LeftOver;
import dev.troupe.replication.hints.Hints.TargetFigures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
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

  private final LocalActor<Hints.Command> hints;
  private final List<NodeId> nodes;

  /**
   * @param nodes the nodes of the store; empty if this cluster has none
   */
  public HintEndpoints(ActorSystem<?> system, NodeContext node, List<NodeId> nodes) {
    this.nodes = List.copyOf(nodes);
    this.hints =
        new ActorClient(system, node, TIMEOUT)
            .local(Hints.KEY, "hinted handoff")
            .runningIf(!nodes.isEmpty(), 400, StoreEndpoints.NO_STORE);
  }

  /**
   * Returns the metrics of the hints for each target, or 503 if this node runs no hinted handoff.
   *
   * @throws RequestFailed if this cluster has no store
   */
  public CompletionStage<Response> figures() {
    return hints
        .query(Hints.GetFigures::new)
        .thenApply(HintEndpoints::body)
        .thenApply(Response::ok);
  }

  private static HintsBody body(Figures it) {
    return new HintsBody(
        it.node().name(), it.targets().stream().map(HintEndpoints::target).toList());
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
   * @throws RequestFailed if this cluster has no store
   */
  public CompletionStage<Response> leftOver(String target) {
    hints.require();
    if (nodes.stream().noneMatch(node -> node.name().equals(target))) {
      throw new RequestFailed(
          404, "'%s' is not a node of the store. Its nodes are %s.".formatted(target, nodes));
    }
    return hints
        .<LeftOver>query(to -> new Hints.GetLeftOver(new NodeId(target), to))
        .thenApply(it -> Response.ok(new LeftOverBody(target, it.keys(), it.partitions())));
  }
}
