package dev.troupe.scenarios.sagas;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that also read the view of payments, and occasionally rebuild it. */
final class ReportingClients extends OrderingClients {

  private static final ObjectNode NOTHING = JsonNodeFactory.instance.objectNode();

  /** One in this many requests rebuilds the view, and one in three reads it. */
  private static final int REBUILDS = 60;

  ReportingClients(ClientContext context) {
    super(context, new ReportReader(context));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    int what = random.nextInt(REBUILDS);
    if (what == 0) {
      return caller ->
          caller.ask(
              "rebuild",
              NOTHING,
              Question.post("rebuild", "/payments/by-day/rebuild"),
              reply -> reply.with(202),
              begun -> caller.ok());
    }
    if (what <= REBUILDS / 3) {
      return caller ->
          caller.ask(
              "report",
              NOTHING,
              Question.get("report", "/payments/by-day?limit=1"),
              page -> caller.ok(NOTHING.objectNode().set("events", page.path("events"))));
    }
    return super.next(random);
  }
}
