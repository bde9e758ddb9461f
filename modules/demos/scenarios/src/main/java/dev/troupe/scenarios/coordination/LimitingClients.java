package dev.troupe.scenarios.coordination;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that request permits faster than the cluster's rate limit. */
final class LimitingClients extends FixedRateClients {

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final int limit;

  LimitingClients(ClientContext context) {
    super(context, Coordinating.nothing(context));
    this.limit = context.workload().count(Coordinating.LIMIT, 20);
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    return caller ->
        caller.ask(
            "permit",
            JSON.objectNode().put("per_second", limit),
            Question.post("permit", "/limits/mail/permits?per_second=" + limit),
            granted -> caller.ok());
  }
}
