package dev.troupe.scenarios.coordination;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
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

  private static final Question READ = Question.get("read", "/keys?prefix=visits");

  CountingClients(ClientContext context) {
    super(
        context,
        new Rounds(
            context, Rounds.of(context.world().nodes(), READ), "read", CountingClients::view));
  }

  private static long value(JsonNode page) {
    return page.path("entries").path(0).path("value").asLong();
  }

  private static ObjectNode view(JsonNode page) {
    return object().put("value", value(page));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    return caller ->
        caller.ask(
            "look",
            object(),
            READ,
            page -> {
              caller.ok(view(page));
              add(caller, page);
            });
  }

  private static void add(Caller caller, JsonNode page) {
    var write = object().put("lease", 0);
    long revision = page.path("entries").path(0).path("revision").asLong();
    String next = Long.toString(value(page) + 1);
    write.putArray("when").addObject().put("key", "visits").put("revision", revision);
    write.putArray("then").addObject().put("key", "visits").put("value", next);
    caller.ask("add", object(), Question.post("write", "/keys", write), written -> caller.ok());
  }
}
