package dev.troupe.cli.check;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.Counterexample;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.HistoryFile;
import dev.troupe.reports.outcome.Outcome;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of {@code troupe check}.
 *
 * @param place the file name as the user gave it
 * @param file the history
 * @param model the model that it was checked against
 * @param took the checker's running time
 */
record CheckReport(
    String place, HistoryFile file, String model, CheckResult result, Duration took) {

  int exitCode() {
    return switch (result.verdict()) {
      case HOLDS -> Outcome.HOLDS;
      case BROKEN -> Outcome.BROKEN;
      case UNKNOWN -> Outcome.INCONCLUSIVE;
    };
  }

  /** Returns the line of the file on which a call was invoked. */
  int line(Counterexample.Step step) {
    return file.lines().get((int) step.call().invocation().index());
  }

  /** Counts the calls that the model ignores, by function, so that they can be reported. */
  SortedMap<String, Integer> passedOver() {
    Set<String> known = Models.named(model).map(Models.Model::functions).orElse(Set.of());
    SortedMap<String, Integer> counts = new TreeMap<>();
    if (!known.isEmpty()) {
      for (Call call : file.history().calls()) {
        if (!known.contains(call.function())) {
          counts.merge(call.function(), 1, Integer::sum);
        }
      }
    }
    return counts;
  }

  int processes() {
    return (int)
        file.history().operations().stream().mapToInt(op -> op.process()).distinct().count();
  }

  /**
   * Returns indented JSON that ends in a line feed: {@code {"history", "format", "operations",
   * "calls", "leftOut": {"nemesis", "other"}, "lacking", "passedOver": {FUNCTION: calls}, "model",
   * "verdict": "holds|broken|unknown", "detail", "evidence": [...], "counterexample": {"story",
   * "steps": [{"line", "index", "process", "text", "role", "place"}], "arrows": [{"from", "to",
   * "why"}]}, "millis"}}. The fields {@code counterexample} and {@code place} are omitted if there
   * is none.
   */
  String toJson() {
    ObjectNode node = JSON.createObjectNode();
    node.put("history", place).put("format", file.format().label());
    node.put("operations", file.history().operations().size());
    node.put("calls", file.history().calls().size());
    node.putObject("leftOut").put("nemesis", file.nemesis()).put("other", file.other());
    node.put("lacking", file.absent());
    ObjectNode passedOver = node.putObject("passedOver");
    passedOver().forEach(passedOver::put);
    node.put("model", model);
    node.put("verdict", result.verdict().label()).put("detail", result.detail());
    ArrayNode evidence = node.putArray("evidence");
    result.evidence().forEach(evidence::add);
    result.counterexample().ifPresent(shown -> node.set("counterexample", json(shown)));
    node.put("millis", took.toMillis());
    return node.toPrettyString() + "\n";
  }

  private JsonNode json(Counterexample shown) {
    ObjectNode node = JSON.createObjectNode().put("story", shown.story());
    ArrayNode steps = node.putArray("steps");
    for (Counterexample.Step step : shown.steps()) {
      ObjectNode json = steps.addObject();
      json.put("line", line(step)).put("index", step.call().invocation().index());
      json.put("process", step.call().invocation().process()).put("text", step.text());
      json.put("role", step.role().name().toLowerCase(Locale.ROOT));
      step.place().ifPresent(place -> json.put("place", place));
    }
    ArrayNode arrows = node.putArray("arrows");
    for (Counterexample.Arrow arrow : shown.arrows()) {
      arrows.addObject().put("from", arrow.from()).put("to", arrow.to()).put("why", arrow.why());
    }
    return node;
  }
}
