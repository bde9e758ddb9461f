package dev.troupe.demos.shop;

import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.Response;
import dev.troupe.management.endpoints.ActorClient;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.orders.service.Service;
import dev.troupe.node.orders.service.Service.Entry;
import dev.troupe.node.orders.service.Service.Level;
import dev.troupe.node.orders.service.Service.Page;
import dev.troupe.transactions.saga.SagaSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that serve the ledgers of the shop's services, for users and checkers. */
public final class ServiceEndpoints {

  record PageBody(long total, long underWay, List<LevelBody> levels, List<EntryBody> entries) {}

  record LevelBody(String item, long initial, long left) {}

  record EntryBody(long number, String kind, String order, String at, Map<String, String> facts) {}

  static final List<Endpoint<ServiceEndpoints>> ENDPOINTS =
      List.of(
          page("/stock", "stock"), page("/payments", "payments"), page("/shipments", "shipping"));

  private static Endpoint<ServiceEndpoints> page(String path, String service) {
    return Endpoint.get(
        PageBody.class,
        path + "?from=1&limit=50",
        (books, params) ->
            books.read(
                service,
                params.number("from", 1, Long.MAX_VALUE, 1),
                (int) params.number("limit", 1, Service.MAX_PAGE_SIZE, 50)));
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorClient actors;
  private final SortedMap<String, NodeId> owners;

  ServiceEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    this.actors = new ActorClient(system, node, TIMEOUT);
    this.owners = SagaSettings.from(settings.config()).homes();
    owners.forEach((service, owner) -> actors.discover(Service.key(service), owner));
  }

  /**
   * Returns a page of a service's ledger; 404 if the service has no owner node.
   *
   * @param from the number of the first entry, from 1
   * @param limit the page size, from 1 to {@link Service#MAX_PAGE_SIZE}
   */
  public CompletionStage<Response> read(String service, long from, int limit) {
    NodeId owner = owners.get(service);
    if (owner == null) {
      throw new RequestFailed(
          404, "there is no %s: troupe.saga.owners does not name it".formatted(service));
    }
    return actors
        .ask(
            Service.key(service),
            owner,
            "the " + service,
            (ActorRef<Page> to) -> new Service.Read(from, limit, to))
        .thenApply(
            page ->
                Response.ok(
                    new PageBody(
                        page.total(),
                        page.underWay(),
                        page.levels().stream().map(ServiceEndpoints::level).toList(),
                        page.entries().stream().map(ServiceEndpoints::entry).toList())));
  }

  private static LevelBody level(Level level) {
    return new LevelBody(level.of(), level.initial(), level.left());
  }

  private static EntryBody entry(Entry entry) {
    return new EntryBody(
        entry.number(),
        entry.kind(),
        entry.step().saga(),
        entry.at().toString(),
        entry.facts().entries());
  }
}
