package dev.troupe.node.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.core.node.NodeContext;
import dev.troupe.node.api.Answer;
import dev.troupe.node.api.Endpoint;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.GroupEndpoints;
import dev.troupe.node.metrics.Metrics;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints for monitoring: liveness, readiness, cluster members and metrics. */
final class ClusterEndpoints {

  static final List<Endpoint<ClusterEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get("/health", (desk, asked) -> completedFuture(desk.health())),
          Endpoint.get("/ready", (desk, asked) -> desk.view.waitingFor().thenApply(desk::ready)),
          Endpoint.get(
              "/members", (desk, asked) -> completedFuture(new Answer(200, desk.view.members()))),
          Endpoint.get("/metrics", (desk, asked) -> desk.metrics()));

  private final NodeContext node;
  private final ClusterView view;
  private final GroupEndpoints groups;
  private final Metrics metrics;

  ClusterEndpoints(
      ActorSystem<?> system, NodeContext node, EndpointSettings settings, Metrics metrics) {
    this.node = node;
    this.view = new ClusterView(system, node, settings);
    this.groups = new GroupEndpoints(system, node, List.copyOf(settings.groups().keySet()));
    this.metrics = metrics;
  }

  private Answer health() {
    return Answer.of(200, "node", node.id().name(), "status", "up");
  }

  private Answer ready(List<String> missing) {
    return Answer.of(
        missing.isEmpty() ? 200 : 503,
        "node",
        node.id().name(),
        "ready",
        missing.isEmpty(),
        "waiting_for",
        missing);
  }

  private CompletionStage<Answer> metrics() {
    return groups
        .hosted()
        .thenApply(
            hosted -> {
              metrics.groups(hosted);
              return new Answer(200, new Answer.Page(Metrics.CONTENT_TYPE, metrics.scrape()));
            });
  }
}
