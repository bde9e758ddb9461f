package dev.troupe.demos.shop;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.orders.report.PaymentsReport;
import dev.troupe.node.orders.report.PaymentsReport.Line;
import dev.troupe.node.orders.report.PaymentsReport.Page;
import dev.troupe.node.orders.report.PaymentsReport.Read;
import dev.troupe.node.orders.report.PaymentsReport.Rebuild;
import dev.troupe.node.orders.report.PaymentsReport.Rebuilding;
import dev.troupe.node.orders.report.PaymentsReport.Reply;
import dev.troupe.node.orders.report.PaymentsReport.Unavailable;
import dev.troupe.transactions.saga.SagaSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
                int limit = (int) params.number("limit", 1, PaymentsReport.MAX_PAGE_SIZE, 100);
                return endpoints.at(
                    owner ->
                        endpoints.actors.query(
                            PaymentsReport.KEY,
                            owner,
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
                              owner ->
                                  endpoints.actors.ask(
                                      PaymentsReport.KEY, owner, WHAT, Rebuild::new))))));

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorClient actors;
  private final Optional<NodeId> owner;

  PaymentsEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.owner = Optional.ofNullable(SagaSettings.from(settings.config()).homes().get("payments"));
    owner.ifPresent(it -> actors.discover(PaymentsReport.KEY, it));
  }

  private CompletionStage<Response> at(Function<NodeId, CompletionStage<Reply>> request) {
    if (owner.isEmpty()) {
      throw new RequestFailed(404, "there are no payments: troupe.saga.owners does not name them");
    }
    return request
        .apply(owner.get())
        .thenApply(
            reply ->
                switch (reply) {
                  case Page page ->
                      Response.ok(
                          new Days(page.generation(), page.events(), page.total(), page.lines()));
                  case Rebuilding begun ->
                      Response.of(202, new Begun("building", "/payments/by-day"));
                  case Unavailable(String reason) -> Response.error(503, reason);
                });
  }
}
