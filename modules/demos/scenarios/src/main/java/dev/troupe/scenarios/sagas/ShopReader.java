package dev.troupe.scenarios.sagas;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FinalReader;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the status of each order and all services' records, once nothing is in progress. */
final class ShopReader extends FinalReader {

  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Longer than a request's timeout, so that everything sent has arrived. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  private static final int ORDERS_PER_PAGE = 100;
  private static final int ENTRIES_PER_PAGE = 50;

  /** The API path of each service's records. */
  private static final Map<String, String> BOOKS =
      Map.of("stock", "stock", "payments", "payments", "shipping", "shipments");

  private boolean looking;

  /** Whether all parts of the shop have responded. With failover, they start after their nodes. */
  private boolean open;

  ShopReader(ClientContext context) {
    super(context, "read-shop", PAUSE, QUIET);
  }

  /** The first call starts the polling. */
  boolean isOpen() {
    if (!looking) {
      looking = true;
      open();
    }
    return open;
  }

  private void open() {
    orders(Optional.empty(), 1, answered(() -> open(0)));
  }

  private void open(int service) {
    if (service == Ordering.SERVICES.size()) {
      open = true;
    } else {
      books(service, 1, 1, answered(() -> open(service + 1)));
    }
  }

  private Consumer<Reply> answered(Runnable then) {
    return reply ->
        reply
            .found()
            .ifPresentOrElse(answer -> then.run(), () -> context.world().after(PAUSE, this::open));
  }

  /**
   * Requests a page of the orders.
   *
   * @param after the last order of the previous page; empty for the first page
   */
  private void orders(Optional<String> after, int limit, Consumer<Reply> then) {
    String path =
        "/orders?limit=%d%s".formatted(limit, after.map(last -> "&after=" + last).orElse(""));
    context.ask(context.world().nodes().getFirst(), Question.get("orders", path), then);
  }

  /** Requests a page of a service's records, from the service's own node if it has one. */
  private void books(int service, long from, int limit, Consumer<Reply> then) {
    String owner = Ordering.SERVICES.get(service);
    String path = "/%s?from=%d&limit=%d".formatted(BOOKS.get(owner), from, limit);
    var nodes = context.world().nodes();
    String node = nodes.contains(owner) ? owner : nodes.getFirst();
    context.ask(node, Question.get(owner, path), then);
  }

  /** Polls the orders' states and the length of the records. */
  @Override
  protected void look() {
    orders(
        Optional.empty(),
        1,
        seen(orders -> look(0, orders.path("counts").toString(), running(orders.path("counts")))));
  }

  private static boolean running(JsonNode counts) {
    return counts.path("running").asLong() + counts.path("compensating").asLong() > 0;
  }

  private void look(int service, String seen, boolean busy) {
    if (service == Ordering.SERVICES.size()) {
      saw(seen, busy);
      return;
    }
    books(
        service,
        1,
        1,
        seen(
            books ->
                look(
                    service + 1,
                    seen + " " + books.path("total"),
                    busy || books.path("under_way").asLong() > 0)));
  }

  @Override
  protected void read() {
    ObjectNode all = object();
    all.putArray("orders");
    all.putArray("shelves");
    all.putArray("effects");
    books(0, 1, all);
  }

  private void books(int service, long from, ObjectNode all) {
    if (service == Ordering.SERVICES.size()) {
      orders(Optional.empty(), all);
      return;
    }
    books(
        service,
        from,
        ENTRIES_PER_PAGE,
        read(
            page -> {
              JsonNode entries = page.path("entries");
              entries.forEach(entry -> effect(entry, (ArrayNode) all.get("effects")));
              if (from == 1) {
                page.path("levels").forEach(((ArrayNode) all.get("shelves"))::add);
              }
              if (entries.size() < ENTRIES_PER_PAGE) {
                books(service + 1, 1, all);
              } else {
                books(service, from + entries.size(), all);
              }
            }));
  }

  /** Carrier bookings and cancellations are internal, so they are not recorded. */
  private static void effect(JsonNode entry, ArrayNode effects) {
    String kind = entry.path("kind").asText();
    JsonNode facts = entry.path("facts");
    boolean money = kind.equals("charged") || kind.equals("refunded");
    if (money || kind.equals("reserved") || kind.equals("released") || kind.equals("shipped")) {
      effects
          .addObject()
          .put("kind", kind)
          .put("order", entry.path("order").asText())
          .put("item", money ? "" : facts.path("item").asText())
          .put("amount", facts.path(money ? "cents" : "count").asLong());
    }
  }

  private void orders(Optional<String> after, ObjectNode all) {
    orders(
        after,
        ORDERS_PER_PAGE,
        read(
            page -> {
              var orders = (ArrayNode) all.get("orders");
              for (JsonNode saga : page.path("sagas")) {
                orders
                    .addObject()
                    .put("order", saga.path("id").asText())
                    .put("state", saga.path("state").asText());
              }
              if (page.path("more").asBoolean()) {
                orders(Optional.of(orders.get(orders.size() - 1).path("order").asText()), all);
              } else {
                complete(all);
              }
            }));
  }
}
