package dev.troupe.scenarios.sagas;

import static dev.troupe.harness.support.Tooling.object;

import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that also read the view of payments, and occasionally rebuild it. */
final class ReportingClients extends OrderingClients {

  /** One in this many requests rebuilds the view, and one in three reads it. */
  private static final int REBUILDS = 60;

  private static final Question REBUILD = Question.post("rebuild", "/payments/by-day/rebuild");
  private static final Question REPORT = Question.get("report", "/payments/by-day?limit=1");

  ReportingClients(ClientContext context) {
    super(context, new ReportReader(context));
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    int what = random.nextInt(REBUILDS);
    if (what == 0) {
      return caller -> caller.ask(REBUILD, reply -> reply.with(202), begun -> caller.ok());
    }
    if (what <= REBUILDS / 3) {
      return caller ->
          caller.ask(
              REPORT, Reply::found, page -> caller.ok(object().set("events", page.path("events"))));
    }
    return super.next(random);
  }
}
