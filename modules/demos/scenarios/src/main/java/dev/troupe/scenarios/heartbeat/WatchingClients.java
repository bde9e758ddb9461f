package dev.troupe.scenarios.heartbeat;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.Rounds;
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
    var targets = Rounds.of(nodes, Question.get("peers", "/peers"));
    return new Rounds(context, targets, "peers", WatchingClients::levels)
        .until(said -> said.values().stream().allMatch(WatchingClients::seesAllHealthy));
  }

  private static ObjectNode verdict(TraceEvent event, ObjectNode about) {
    return about
        .put("peer", event.text("peer"))
        .put("from", event.text("from").toLowerCase(Locale.ROOT))
        .put("to", event.text("to").toLowerCase(Locale.ROOT));
  }

  private static ObjectNode levels(JsonNode answer) {
    var all = object();
    var levels = all.putObject("levels");
    for (JsonNode peer : answer.path("peers")) {
      levels.put(peer.path("peer").asText(), peer.path("level").asText());
    }
    return all;
  }

  private static boolean seesAllHealthy(JsonNode answer) {
    var levels = answer.path("peers").valueStream().map(it -> it.path("level").asText()).toList();
    return !levels.isEmpty() && levels.stream().allMatch("healthy"::equals);
  }
}
