package dev.troupe.demos.shop;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.node.orders.report.PaymentsReport;
import dev.troupe.node.orders.report.PaymentsReport.Line;
import dev.troupe.node.orders.report.PaymentsReport.Page;
import dev.troupe.node.orders.report.PaymentsReport.Read;
import dev.troupe.node.orders.report.PaymentsReport.Rebuild;
import dev.troupe.node.orders.report.PaymentsReport.Rebuilding;
import dev.troupe.node.orders.report.PaymentsReport.Reply;
import dev.troupe.node.orders.report.PaymentsReport.Unavailable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints of the payments report. */
public final class PaymentsEndpoints {

  record Days(int generation, long events, long total, List<Line> days) {}

  record Begun(String state, String see) {}

  private static final String WHAT = "the payments by day";

  static final List<Endpoint<PaymentsEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(
              Days.class,
              "/payments/by-day?customer=me&from=1&limit=100",
              (endpoints, params) -> {
                String customer = params.query("customer").orElse("");
                long from = params.number("from", 1, Long.MAX_VALUE, 1);
                int limit = (int) params.number("limit", 1, PaymentsReport.MOST_PER_ANSWER, 100);
                return endpoints.at(
                    home ->
                        endpoints.actors.query(
                            PaymentsReport.KEY,
                            home,
                            WHAT,
                            to -> new Read(customer, from, limit, to)));
              }),
          Endpoint.admin(
              Endpoint.idempotent(
                  Endpoint.post(
                      Begun.class,
                      "/payments/by-day/rebuild",
                      (endpoints, params) ->
                          endpoints.at(
                              home ->
                                  endpoints.actors.ask(
                                      PaymentsReport.KEY, home, WHAT, Rebuild::new))))));

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorClient actors;
  private final Optional<NodeId> home;

  /**
   * @param home the node of the payments service, if there is one
   */
  public PaymentsEndpoints(ActorSystem<?> system, NodeContext node, Optional<NodeId> home) {
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.home = home;
    home.ifPresent(it -> actors.discover(PaymentsReport.KEY, it));
  }

  private CompletionStage<Response> at(Function<NodeId, CompletionStage<Reply>> question) {
    if (home.isEmpty()) {
      return CompletableFuture.completedFuture(
          Response.error(404, "there are no payments: troupe.saga.owners does not name them"));
    }
    return ActorClient.respond(
        question.apply(home.get()),
        reply ->
            switch (reply) {
              case Page page ->
                  Response.ok(
                      new Days(page.generation(), page.events(), page.total(), page.lines()));
              case Rebuilding begun -> Response.of(202, new Begun("building", "/payments/by-day"));
              case Unavailable(String reason) -> Response.error(503, reason);
            });
  }
}
