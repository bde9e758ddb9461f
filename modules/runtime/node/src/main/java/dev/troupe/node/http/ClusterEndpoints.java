package dev.troupe.node.http;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.metrics.Metrics;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints for monitoring: liveness, readiness and metrics. */
final class ClusterEndpoints {

  record Health(String node, String status) {}

  record Readiness(String node, boolean ready, List<String> waitingFor) {}

  static final List<Endpoint<ClusterEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.probe(
              Endpoint.get(
                  Health.class,
                  "/health",
                  (endpoints, params) -> completedFuture(endpoints.health()))),
          Endpoint.probe(
              Endpoint.get(
                  Readiness.class,
                  "/ready",
                  (endpoints, params) -> endpoints.view.waitingFor().thenApply(endpoints::ready))),
          Endpoint.get(
              Response.Page.class,
              "/metrics",
              (endpoints, params) -> completedFuture(endpoints.metrics())));

  private final NodeContext node;
  private final ClusterView view;
  private final Metrics metrics;

  ClusterEndpoints(
      ActorSystem<?> system, NodeContext node, EndpointSettings settings, Metrics metrics) {
    this.node = node;
    this.view = new ClusterView(system, node, settings);
    this.metrics = metrics;
  }

  private Response health() {
    return Response.ok(new Health(node.id().name(), "up"));
  }

  private Response ready(List<String> missing) {
    return Response.of(
        missing.isEmpty() ? 200 : 503, new Readiness(node.id().name(), missing.isEmpty(), missing));
  }

  private Response metrics() {
    return new Response(200, new Response.Page(Metrics.CONTENT_TYPE, metrics.scrape()));
  }
}
