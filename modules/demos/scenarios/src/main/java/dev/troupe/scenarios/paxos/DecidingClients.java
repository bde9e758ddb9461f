package dev.troupe.scenarios.paxos;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.harness.run.Clients;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.RequestSchedule;
import dev.troupe.scenarios.stage.Rounds;
import dev.troupe.scenarios.stage.Rounds.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * In each turn, every node proposes its own value for a new decree. At the end, each node is asked
 * about each decree.
 *
 * <p>In the history, process 0 records the faults. Every proposal and every final query has its own
 * process.
 */
final class DecidingClients implements Clients {

  private final ClientContext context;
  private final RequestSchedule turns;
  private final List<String> decrees = new ArrayList<>();
  private final List<Caller> proposers = new ArrayList<>();
  private Optional<Rounds> asks = Optional.empty();

  DecidingClients(ClientContext context) {
    this.context = context;
    this.turns = new RequestSchedule(context.world(), context.workload(), this::turn);
  }

  @Override
  public void begin() {
    context.faults().begin();
    turns.begin();
  }

  private void turn(int number, boolean asks) {
    if (asks) {
      String decree = "decree-" + number;
      decrees.add(decree);
      context.world().nodes().forEach(node -> propose(node, decree));
    }
  }

  private void propose(String node, String decree) {
    var proposer = Caller.once(context, node);
    proposers.add(proposer);
    String value = decree + "/" + node;
    proposer.ask(
        "propose",
        about(decree).put("value", value),
        Question.put("propose", "/decrees/" + decree, object().put("value", value)),
        decided -> proposer.ok(chosen(decided)));
  }

  private static ObjectNode about(String decree) {
    return object().put("decree", decree);
  }

  private static ObjectNode chosen(JsonNode body) {
    return object().put("value", body.path("value").textValue());
  }

  @Override
  public void finish() {
    turns.end();
    Caller.await(proposers, Rounds.PAUSE, context, this::ask);
  }

  /**
   * One response each is enough, because a chosen value never changes. The checker compares them.
   */
  private void ask() {
    var targets = new ArrayList<Target>();
    for (String decree : decrees) {
      var find = Question.get("find", "/decrees/" + decree);
      for (String node : context.world().nodes()) {
        targets.add(
            new Target(node, find, about(decree).put("node", node), reply -> reply.with(200, 404)));
      }
    }
    asks = Optional.of(new Rounds(context, targets, "ask", DecidingClients::chosen));
    asks.get().finish();
  }

  @Override
  public boolean settled() {
    return asks.map(Rounds::settled).orElse(false);
  }

  @Override
  public void giveUp() {
    asks.ifPresent(Rounds::giveUp);
  }
}
