package dev.troupe.demos.invoicing;

import dev.troupe.consensus.replicatedlog.ReplicatedLog.Status;
import dev.troupe.consensus.replicatedlog.ReplicatedLogSettings;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.coordination.fencing.Ledger.Conflict;
import dev.troupe.coordination.fencing.Ledger.Entry;
import dev.troupe.coordination.fencing.Ledger.Found;
import dev.troupe.coordination.fencing.Ledger.Overloaded;
import dev.troupe.coordination.fencing.Ledger.Page;
import dev.troupe.coordination.fencing.Ledger.Submitted;
import dev.troupe.core.idempotent.RequestKey;
import dev.troupe.core.node.NodeContext;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Endpoint;
import dev.troupe.management.api.Response;
import dev.troupe.node.endpoints.GroupProbe;
import dev.troupe.node.endpoints.StateMachineClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** The endpoints that submit invoices and read the ledger. */
public final class InvoiceEndpoints {

  record LeaderBody(String leader, long generation, long leaseMs) {}

  record Accepted(String invoice, String state, String see) {}

  record InvoiceBody(String invoice, String state, List<EntryBody> entries) {}

  record LedgerBody(
      long highestToken, long total, long dueTotal, List<DueBody> due, List<EntryBody> booked) {}

  record DueBody(String invoice) {}

  record EntryBody(
      long number, String invoice, String customer, long cents, long generation, String writer) {}

  static final List<Endpoint<InvoiceEndpoints>> ENDPOINTS =
      List.of(
          Endpoint.get(LeaderBody.class, "/leader", (endpoints, params) -> endpoints.leader()),
          Endpoint.keyed(
              Endpoint.post(
                  Accepted.class,
                  "/invoices",
                  InvoiceRequest.class,
                  (endpoints, params, invoice) -> endpoints.submit(invoice)),
              "client",
              "sequence"),
          Endpoint.get(
              InvoiceBody.class,
              "/invoices/{client}/{sequence}",
              (endpoints, params) ->
                  endpoints.find(params.part("client"), params.number("sequence"))),
          Endpoint.get(
              LedgerBody.class,
              "/ledger?from=1&limit=100",
              (endpoints, params) ->
                  endpoints.ledger.ask(
                      new Ledger.Read(
                          params.number("from", 1, Long.MAX_VALUE, 1),
                          (int) params.number("limit", 1, Ledger.MOST_PER_ANSWER, 100)),
                      InvoiceEndpoints::page)));

  /** Lets the reply to the group's own timeout arrive first. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final ActorSystem<?> system;
  private final NodeContext node;
  private final Optional<ReplicatedLogSettings> jobs;
  private final StateMachineClient ledger;

  /**
   * @param timeout the request timeout of the ledger's group
   * @param jobs the settings of the group that elects the nightly job, if this node is a member
   */
  InvoiceEndpoints(
      ActorSystem<?> system,
      NodeContext node,
      Duration timeout,
      Optional<ReplicatedLogSettings> jobs) {
    this.system = system;
    this.node = node;
    this.jobs = jobs;
    this.ledger =
        new StateMachineClient(
            system, node, Ledger.GROUP, "this node's ledger client", timeout.plus(GRACE));
  }

  /** Returns the leader of the nightly job; 503 if none is known, or this node is no contender. */
  private CompletionStage<Response> leader() {
    return jobs.map(settings -> new GroupProbe(system, node, InvoicingJob.GROUP, settings).leader())
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
        .thenApply(InvoiceEndpoints::leader);
  }

  private static Response leader(Optional<Status> leader) {
    return leader
        .map(
            status ->
                Response.ok(
                    new LeaderBody(status.node().name(), status.term(), status.lease().toMillis())))
        .orElseGet(() -> Response.error(503, "no leader is known; try again"));
  }

  private CompletionStage<Response> submit(InvoiceRequest submission) {
    return ledger.ask(
        new Ledger.Submit(submission.invoice(), node.wall().now()),
        reply ->
            switch (reply) {
              case Submitted(var id) ->
                  Response.of(202, new Accepted(id.toString(), "due", "/invoices/" + id));
              case Conflict(var id, var first) ->
                  Response.error(
                      422,
                      "%s was submitted before for %s, %d cents: use a new sequence number for a different invoice"
                          .formatted(id, first.customer(), first.cents()));
              case Overloaded(var id, var due) ->
                  Response.error(429, due + " invoices are due: nothing was done, try again later");
              default ->
                  throw new IllegalStateException("unexpected reply from the ledger: " + reply);
            });
  }

  private CompletionStage<Response> find(String client, long sequence) {
    if (client.isBlank()) {
      throw new BadRequest("client: name the one that submitted, /invoices/CLIENT/SEQUENCE");
    }
    if (sequence < 1) {
      throw new BadRequest("sequence: starts at 1, not " + sequence);
    }
    var id = new RequestKey(client, sequence);
    return ledger.ask(new Ledger.Find(id), reply -> found(id, (Found) reply));
  }

  private static Response found(RequestKey id, Found found) {
    return found.invoice().isEmpty() && found.entries().isEmpty()
        ? Response.error(404, "no invoice was submitted as " + id)
        : Response.ok(
            new InvoiceBody(
                id.toString(),
                found.entries().isEmpty() ? "due" : "booked",
                found.entries().stream().map(InvoiceEndpoints::entry).toList()));
  }

  private static Response page(Ledger.ReadReply reply) {
    var page = (Page) reply;
    return Response.ok(
        new LedgerBody(
            page.highest().number(),
            page.total(),
            page.dueTotal(),
            page.due().stream().map(invoice -> new DueBody(invoice.id().toString())).toList(),
            page.entries().stream().map(InvoiceEndpoints::entry).toList()));
  }

  private static EntryBody entry(Entry entry) {
    return new EntryBody(
        entry.number(),
        entry.invoice().id().toString(),
        entry.invoice().customer(),
        entry.invoice().cents(),
        entry.token().number(),
        entry.writer().name());
  }
}
