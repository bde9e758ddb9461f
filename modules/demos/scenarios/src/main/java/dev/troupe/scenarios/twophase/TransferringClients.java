package dev.troupe.scenarios.twophase;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.scenarios.stage.Caller;
import dev.troupe.scenarios.stage.ClientContext;
import dev.troupe.scenarios.stage.FixedRateClients;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.Rounds;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Clients that transfer money. One request in ten reads all balances instead. */
final class TransferringClients extends FixedRateClients {

  private static final Question READ = Question.get("read", "/accounts");

  /** The final read uses one node, because concurrent reads would conflict. */
  TransferringClients(ClientContext context) {
    super(
        context,
        new Rounds(
            context,
            Rounds.of(List.of(context.world().nodes().getFirst()), READ),
            "read",
            TransferringClients::balances));
  }

  private static ObjectNode balances(JsonNode answer) {
    return (ObjectNode) answer.path("balances");
  }

  @Override
  protected Consumer<Caller> next(RandomGenerator random) {
    int from = random.nextInt(Transferring.ACCOUNTS);
    int to = (from + 1 + random.nextInt(Transferring.ACCOUNTS - 1)) % Transferring.ACCOUNTS;
    long cents = 1 + random.nextInt(1_000);
    if (random.nextInt(10) == 0) {
      return caller -> caller.ask("read", object(), READ, it -> caller.ok(balances(it)));
    }
    return caller -> transfer(caller, Transferring.account(from), Transferring.account(to), cents);
  }

  private static void transfer(Caller caller, String from, String to, long cents) {
    var wanted = object().put("from", from).put("to", to);
    caller.ask(
        "transfer",
        wanted.deepCopy().put("amount", cents),
        Question.post(
            "transfer", "/transfers", wanted.put("id", caller.label()).put("cents", cents)),
        done -> caller.ok());
  }
}
