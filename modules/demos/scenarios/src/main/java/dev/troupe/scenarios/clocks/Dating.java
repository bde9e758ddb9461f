package dev.troupe.scenarios.clocks;

import dev.troupe.core.clock.ClockStamps;
import dev.troupe.harness.run.Clients;
import dev.troupe.node.Roles;
import dev.troupe.scenarios.clocks.checkers.AnswersAfterQuestions;
import dev.troupe.scenarios.clocks.checkers.DatesRise;
import dev.troupe.scenarios.clocks.checkers.LaterIsLater;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.Job;
import dev.troupe.scenarios.stage.Listener;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The workloads of this package. */
public final class Dating {

  private Dating() {}

  /** Nodes exchange requests and replies. */
  public static Job talking() {
    return job("talking", Dating::messages)
        .running(Roles.standard().with("dating", Talk::hybrid))
        .twin(
            "hybrid",
            "timestamps come from the wall clock",
            Roles.standard().with("dating", Talk::byTheWall))
        .nodeSetting(
            "troupe.clock.max-offset", "1500ms") // one clock repeats a second before another
        .checkedBy(new AnswersAfterQuestions(), new DatesRise())
        .figures(run -> Map.of("said", run.history().calls("said").size()));
  }

  private static Clients messages(ClientContext context) {
    return new Listener(context, "said", "about", "part", "date", "max-offset-ms")
        .and("clock-jumped", "by-ms");
  }

  /** Nodes write without communicating. */
  public static Job signing() {
    return job("signing", context -> new Listener(context, "written", "took", "date"))
        .running(Roles.standard().with("dating", Writer::waiting))
        .twin(
            "bounded",
            "no commit wait: a write is acknowledged before its timestamp has passed",
            Roles.standard().with("dating", Writer::atOnce))
        .checkedBy(new LaterIsLater())
        .figures(run -> Map.of("written", run.history().calls("written").size()));
  }

  private static Job job(String name, Function<ClientContext, Clients> clients) {
    return new Job(name, clients)
        .hosting("dating")
        .keepingMembers()
        .nodeSetting("troupe.heartbeat.nodes", nodes -> nodes)
        .nodeSetting(
            "pekko.remote.artery.advanced.instruments", List.of(ClockStamps.class.getName()));
  }
}
