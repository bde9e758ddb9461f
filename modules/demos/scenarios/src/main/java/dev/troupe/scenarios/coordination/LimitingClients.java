package dev.troupe.scenarios.coordination;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that request permits faster than the cluster's rate limit. */
final class LimitingClients extends FixedRateClients {

  private final int limit;

  LimitingClients(ClientContext context) {
    super(context, context.faults()::begin);
    this.limit = context.workload().count(Coordinating.LIMIT, 20);
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    return caller ->
        caller.ask(
            "permit",
            object().put("per_second", limit),
            Question.post("permit", "/limits/mail/permits?per_second=" + limit),
            granted -> caller.ok());
  }
}
