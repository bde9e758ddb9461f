package dev.troupe.scenarios.coordination;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.Rounds;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that read a counter, add 1, and write it back with compare-and-set. */
final class CountingClients extends FixedRateClients {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final Question READ = Question.get("read", "/keys?prefix=visits");

  CountingClients(ClientContext context) {
    super(
        context,
        new Rounds(
            context,
            Rounds.of(context.world().nodes(), READ),
            new Rounds.Look("read", CountingClients::view, answers -> true, Rounds.PAUSE)));
  }

  private static long value(JsonNode page) {
    return page.path("entries").path(0).path("value").asLong();
  }

  private static ObjectNode view(JsonNode page) {
    return JSON.objectNode().put("value", value(page));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    return caller ->
        caller.ask(
            "look",
            JSON.objectNode(),
            READ,
            page -> {
              caller.ok(view(page));
              add(caller, page);
            });
  }

  private static void add(Caller caller, JsonNode page) {
    var write = JSON.objectNode().put("lease", 0);
    write
        .putArray("when")
        .addObject()
        .put("key", "visits")
        .put("revision", page.path("entries").path(0).path("revision").asLong());
    write
        .putArray("then")
        .addObject()
        .put("key", "visits")
        .put("value", Long.toString(value(page) + 1));
    caller.ask(
        "add", JSON.objectNode(), Question.post("write", "/keys", write), written -> caller.ok());
  }
}
