package dev.troupe.scenarios.blackfriday;

import static dev.troupe.harness.support.Tooling.JSON;
import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FinalReader;
import dev.troupe.scenarios.stage.Listener;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;

/**
 * Records what the checks need. During the run, those are the nodes' verdicts on each other and the
 * steps of the sagas. Once the shop is idle, it reads each cart through every node, and its order.
 */
final class Audit extends FinalReader {

  private static final Duration PAUSE = Duration.ofMillis(250);

  private final ClusterProbe probe;
  private final Listener events;
  private boolean isPolling;
  private boolean isOpen;

  Audit(ClientContext context) {
    super(context, "audit", PAUSE, Duration.ofSeconds(1));
    probe = new ClusterProbe(context);
    events =
        new Listener(context, "level-changed", "peer", "to", "phi")
            .and("member-changed", "member", "status")
            .and("step-decided", "saga")
            .and("saga-ended", "saga")
            .withNodes();
  }

  @Override
  public boolean ready() {
    if (!isPolling && !isOpen) {
      isPolling = true;
      probe.isIdle(
          isIdle -> {
            isOpen = isIdle;
            context.world().after(PAUSE, () -> isPolling = false);
          });
    }
    return isOpen;
  }

  @Override
  public void begin() {
    events.begin();
  }

  @Override
  protected void look() {
    probe.isIdle(isIdle -> saw("idle", !isIdle));
  }

  @Override
  protected void read() {
    var carts =
        context.history().history().calls("add").stream()
            .map(call -> call.argument().path("cart").asText())
            .distinct();
    ObjectNode all = object();
    all.putArray("carts");
    readCarts(carts.iterator(), all);
  }

  private void readCarts(Iterator<String> remaining, ObjectNode all) {
    if (!remaining.hasNext()) {
      complete(all);
      return;
    }
    String cart = remaining.next();
    List<String> nodes = context.world().nodes();
    context.ask(
        nodes.getFirst(),
        Question.get("order", "/carts/" + cart + "/order"),
        read(
            order -> {
              ObjectNode entry = all.withArrayProperty("carts").addObject().put("cart", cart);
              entry.setAll((ObjectNode) order);
              readReplicas(
                  cart, nodes, entry.putArray("replicas"), () -> readCarts(remaining, all));
            }));
  }

  /**
   * A read at level one prefers the node's own replica, so no other replica hides a missed write.
   */
  private void readReplicas(String cart, List<String> nodes, ArrayNode replicas, Runnable then) {
    if (nodes.isEmpty()) {
      then.run();
      return;
    }
    context.ask(
        nodes.getFirst(),
        Question.get("replica", "/store/carts%2F" + cart + "?level=one"),
        reply ->
            reply
                .with(200, 404)
                .ifPresentOrElse(
                    read -> {
                      replicas.add(replica(read));
                      readReplicas(cart, nodes.subList(1, nodes.size()), replicas, then);
                    },
                    () -> failed(reply.reason())));
  }

  private static ObjectNode replica(JsonNode read) {
    ObjectNode replica = object().put("node", read.required("answered").required(0).asText());
    ArrayNode items = replica.putArray("items");
    for (JsonNode sibling : read.required("values")) {
      try {
        JSON.readTree(sibling.asText()).required("items").forEach(items::add);
      } catch (JsonProcessingException e) {
        throw new UncheckedIOException("The store returned a cart that is not JSON: " + sibling, e);
      }
    }
    return replica;
  }
}
