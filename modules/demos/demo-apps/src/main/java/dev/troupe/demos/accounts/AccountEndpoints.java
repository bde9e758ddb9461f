package dev.troupe.demos.accounts;

import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.RequestFailed;
import dev.troupe.management.api.RequestParams;
import dev.troupe.management.api.Response;
import dev.troupe.node.accounts.Accounts;
import dev.troupe.node.endpoints.EndpointSettings;
import dev.troupe.node.endpoints.StateMachineClient;
import dev.troupe.transactions.twophase.Decision;
import dev.troupe.transactions.twophase.TwoPhase;
import dev.troupe.transactions.twophase.TwoPhase.Aborted;
import dev.troupe.transactions.twophase.TwoPhase.Committed;
import dev.troupe.transactions.twophase.TwoPhase.End;
import dev.troupe.transactions.twophase.TwoPhase.Unknown;
import dev.troupe.transactions.twophase.TwoPhaseSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints for transfers and balances. */
public final class AccountEndpoints {

  record TransferBody(String transfer, String state, Optional<String> why) {}

  record TicketBody(long ticket) {}

  record Balances(Map<String, Long> balances) {}

  record InDoubt(Map<String, List<String>> transactions) {}

  /**
   * @param id the same in every retry
   * @param cents more than 0
   */
  record Transfer(String id, String from, String to, long cents) {}

  static final List<Endpoint<AccountEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.keyed(
              Endpoint.post(
                  TransferBody.class,
                  "/transfers?ticket=7",
                  Transfer.class,
                  AccountEndpoints::transfer),
              "id"),
          Endpoint.get(
              TransferBody.class,
              "/transfers/{id}",
              (endpoints, params) -> endpoints.find(params.part("id"))),
          Endpoint.get(
              TicketBody.class, "/transactions/ticket", (endpoints, params) -> endpoints.ticket()),
          Endpoint.get(Balances.class, "/accounts", (endpoints, params) -> endpoints.read()),
          Endpoint.get(
              InDoubt.class, "/transactions/in-doubt", (endpoints, params) -> endpoints.inDoubt()));

  private final ActorSystem<?> system;
  private final Accounts accounts;
  private final StateMachineClient decisions;

  AccountEndpoints(ActorSystem<?> system, NodeContext node, EndpointSettings settings) {
    var timeout = TwoPhaseSettings.from(settings.config()).patience();
    this.system = system;
    this.accounts = Accounts.from(settings.config());
    this.decisions =
        new StateMachineClient(
            system, node, TwoPhase.GROUP, "this node's client of the group transactions", timeout);
  }

  private CompletionStage<Response> transfer(RequestParams params, Transfer wanted) {
    if (wanted.id() == null || wanted.cents() < 1 || wanted.cents() > 1_000_000_000_000L) {
      throw new BadRequest("a transfer needs an id of your choice, and cents from 1 to 10^12");
    }
    var changes = new TreeMap<String, Long>();
    changes.put(known("from", wanted.from()), -wanted.cents());
    if (changes.put(known("to", wanted.to()), wanted.cents()) != null) {
      throw new BadRequest("to: must differ from the account in from");
    }
    var orders = accounts.orders(changes);
    var ticket =
        params
            .query("ticket")
            .map(sent -> new TwoPhase.Ticket(params.number("ticket", 0, Long.MAX_VALUE, 0)));
    return started(
        transactions ->
            ticket
                .map(it -> transactions.run(wanted.id(), it, orders))
                .orElseGet(() -> transactions.run(wanted.id(), orders))
                .thenApply(end -> answer(end, done -> done(wanted.id()))));
  }

  private CompletionStage<Response> ticket() {
    return started(
        transactions ->
            transactions
                .ticket()
                .handle(
                    (ticket, failure) ->
                        failure == null
                            ? Response.ok(new TicketBody(ticket.value()))
                            : Response.error(
                                503,
                                "no ticket was issued, because the group transactions has no quorum or is full: retry later")));
  }

  private String known(String field, String account) {
    if (account == null || !accounts.owners().containsKey(account)) {
      throw new BadRequest(
          "%s: one of %s (troupe.accounts.owners), not %s"
              .formatted(field, accounts.owners().keySet(), account));
    }
    return account;
  }

  private CompletionStage<Response> started(Function<TwoPhase, CompletionStage<Response>> then) {
    var transactions = TwoPhase.of(system).toCompletableFuture();
    if (!transactions.isDone()) {
      throw new RequestFailed(
          503,
          "this node does not have the role accounts, so nothing was done: send the request to one that has");
    }
    try {
      return then.apply(transactions.join());
    } catch (IllegalArgumentException e) {
      throw new BadRequest(e.getMessage());
    }
  }

  private static Response answer(End end, Function<Committed, Response> done) {
    return switch (end) {
      case Committed committed -> done.apply(committed);
      case Aborted aborted ->
          Response.error(
              aborted.isNameTaken() ? 422 : 409,
              aborted.why() + ": nothing was done; to try again, take a new id");
      case Unknown unknown when unknown.isExpired() -> Response.error(410, unknown.why());
      case Unknown(String reason) ->
          Response.error(
              504,
              reason
                  + ": the transfer may or may not have committed; retry the same request. Unless it has a ticket, a retry after troupe.two-phase.decision-ttl is executed again");
    };
  }

  private static Response done(String id) {
    return Response.ok(new TransferBody(id, "done", Optional.empty()));
  }

  private CompletionStage<Response> find(String id) {
    return decisions.ask(
        new Decision.Find(id),
        reply ->
            switch (reply) {
              case Decision.Decided decided when decided.aborted() ->
                  Response.ok(new TransferBody(id, "aborted", Optional.of(decided.reason())));
              case Decision.Decided decided -> done(id);
              default ->
                  Response.error(
                      404, "transfer " + id + " is not decided, or its decision has expired");
            });
  }

  private CompletionStage<Response> read() {
    if (accounts.owners().isEmpty()) {
      throw new BadRequest("there are no accounts: troupe.accounts.owners names none");
    }
    var nothing = new TreeMap<String, Long>();
    accounts.owners().keySet().forEach(account -> nothing.put(account, 0L));
    return started(
        transactions ->
            transactions
                .run(accounts.orders(nothing))
                .thenApply(end -> answer(end, AccountEndpoints::balances)));
  }

  private static Response balances(Committed read) {
    SortedMap<String, Long> balances = new TreeMap<>();
    read.values()
        .values()
        .forEach(here -> here.forEach((account, it) -> balances.put(account, Long.valueOf(it))));
    return Response.ok(new Balances(balances));
  }

  private CompletionStage<Response> inDoubt() {
    return started(
        transactions ->
            transactions.inDoubt().thenApply(locked -> Response.ok(new InDoubt(locked))));
  }
}
