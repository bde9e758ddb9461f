package dev.troupe.scenarios.blackfriday;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds out whether the shop is idle, and all its nodes see each other as healthy. */
final class ClusterProbe {

  private record Query(String node, String path, Predicate<JsonNode> isIdle) {}

  private final ClientContext context;
  private final List<Query> queries = new ArrayList<>();
  private final Set<String> holdersOfHints = new TreeSet<>();

  ClusterProbe(ClientContext context) {
    this.context = context;
    List<String> nodes = context.world().nodes();
    for (String node : nodes) {
      queries.add(
          new Query(
              node,
              "/peers",
              it -> count(it, "peers", "level", "healthy") == it.path("peers").size()));
      queries.add(
          new Query(node, "/gossip", it -> count(it, "members", "status", "up") == nodes.size()));
      queries.add(new Query(node, "/carts/nobody", it -> true));
      queries.add(new Query(node, "/sagas?limit=1", ClusterProbe::runsNoSaga));
    }
    context
        .faults()
        .listen(
            event -> {
              if (event.what().equals("hints-stored") && holdersOfHints.add(event.node())) {
                queries.add(new Query(event.node(), "/hints", ClusterProbe::holdsNoHint));
              }
            });
  }

  /** Asks each node once. A node that does not respond counts as busy. */
  void isIdle(Consumer<Boolean> then) {
    ask(List.copyOf(queries).iterator(), then);
  }

  private void ask(Iterator<Query> remaining, Consumer<Boolean> then) {
    if (!remaining.hasNext()) {
      then.accept(true);
      return;
    }
    Query query = remaining.next();
    context.ask(
        query.node(),
        Question.get("probe", query.path()),
        reply -> {
          if (reply.found().filter(query.isIdle()).isPresent()) {
            ask(remaining, then);
          } else {
            then.accept(false);
          }
        });
  }

  private static long count(JsonNode response, String list, String field, String value) {
    return response
        .required(list)
        .valueStream()
        .filter(it -> it.required(field).asText().equals(value))
        .count();
  }

  private static boolean holdsNoHint(JsonNode response) {
    return count(response, "targets", "waiting", "0") == response.path("targets").size();
  }

  private static boolean runsNoSaga(JsonNode response) {
    JsonNode counts = response.required("counts");
    return counts.path("running").asLong() + counts.path("compensating").asLong() == 0;
  }
}
