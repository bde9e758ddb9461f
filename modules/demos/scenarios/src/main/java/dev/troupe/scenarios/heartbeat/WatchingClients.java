package dev.troupe.scenarios.heartbeat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.Rounds;
import java.util.Collection;
import java.util.Locale;

/**
 * Observes the failure detectors. It starts when all nodes see each other as healthy, records each
 * verdict and each fault, and at the end polls the running nodes until all are healthy again.
 *
 * <p>In the history, process 0 records the faults, 1 to N each node's verdicts, and the next N the
 * queries of each node.
 */
final class WatchingClients {

  private WatchingClients() {}

  static Clients of(ClientContext context) {
    var nodes = context.world().nodes();
    int first = context.processes(nodes.size());
    var faults = context.faults();
    faults.listen(
        event -> {
          if (event.what().equals("level-changed")) {
            var verdict = verdict(event, faults.about(event));
            faults.note(first + nodes.indexOf(event.node()), "verdict", verdict);
          }
        });
    var look =
        new Rounds.Look(
            "peers", WatchingClients::levels, said -> areAllHealthy(said.values()), Rounds.PAUSE);
    return new Rounds(context, Rounds.of(nodes, Question.get("peers", "/peers")), look);
  }

  private static ObjectNode verdict(TraceEvent event, ObjectNode about) {
    return about
        .put("peer", event.text("peer"))
        .put("from", event.text("from").toLowerCase(Locale.ROOT))
        .put("to", event.text("to").toLowerCase(Locale.ROOT));
  }

  private static ObjectNode levels(JsonNode answer) {
    var all = JsonNodeFactory.instance.objectNode();
    var levels = all.putObject("levels");
    for (JsonNode peer : answer.path("peers")) {
      levels.put(peer.path("peer").asText(), peer.path("level").asText());
    }
    return all;
  }

  private static boolean areAllHealthy(Collection<JsonNode> answers) {
    boolean healthy = true;
    for (JsonNode answer : answers) {
      healthy &= !answer.path("peers").isEmpty();
      for (JsonNode peer : answer.path("peers")) {
        healthy &= peer.path("level").asText().equals("healthy");
      }
    }
    return healthy;
  }
}
