package com.example.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.DeadLetters;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.management.api.Endpoints;
import dev.troupe.management.application.SagaEndpoints;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaContext;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import dev.troupe.workload.Plan;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A part of {@link EveryPattern} that changes from release to release: an invoice reserves credit,
 * takes its instalments, and ships. The provider loses the first reply to a third of its calls.
 */
final class Invoicing {
  static final String PROVIDER = "invoices";
  static final String RELEASE = "conformance.invoicing";

  private static final Signal<String> PAID = new Signal<>("paid", String.class);

  enum Release {
    NONE,
    FIRST,
    /** Its version 2 is reverted before any invoice uses it. */
    REVERTED,
    PREPARE,
    SWITCH
  }

  record Invoice(String id, int instalments, boolean isSoldOut) {}

  record Payment(String invoice, String id) {}

  record Outcome(SagaStatus status, int version) {}

  private final Host host;
  private final JobQueue<String> mails;
  private final Sagas<Invoice> invoices;
  private final Endpoints routes;

  private Invoicing(Host host, Release release) {
    this.host = host;
    mails = CoordinationService.get(host.system()).jobQueue("invoice-mails", String.class);
    mails.handle(
        job -> host.ledger().call(PROVIDER, job.payload(), job.payload().replaceAll(" at .*", "")));
    invoices = register(release);
    var endpoints = new SagaEndpoints(host.system(), host.node(), Optional.empty());
    routes = Endpoints.none().with(SagaEndpoints.ENDPOINTS, endpoints);
  }

  static Optional<Invoicing> start(Host host) {
    return Optional.of(host.system().settings().config().getEnum(Release.class, RELEASE))
        .filter(it -> it != Release.NONE)
        .map(it -> new Invoicing(host, it));
  }

  private Sagas<Invoice> register(Release release) {
    var transactions = Transactions.get(host.system());
    return switch (release) {
      case NONE, FIRST -> transactions.sagas(flow(1));
      case REVERTED -> transactions.sagas(withMail("mistake"), flow(1).build());
      case PREPARE -> transactions.sagas(flow(1), withMail("mail").build());
      case SWITCH -> transactions.sagas(withMail("mail"), flow(1).build());
    };
  }

  private SagaFlow<Invoice> flow(int version) {
    var flow = new SagaFlow<>("invoice", version, Invoice.class);
    flow.step("reserve", it -> call(it, "reserve")).reversedBy((it, none) -> call(it, "release"));
    var paid =
        flow.await(PAID, Duration.ofDays(30)).reversedBy((it, id) -> call(it, "refund " + id));
    flow.step("book", it -> call(it, "book " + it.get(paid)))
        .reversedBy((it, none) -> call(it, "unbook " + it.get(paid)));
    flow.repeatFrom(paid, it -> it.round() < it.data().instalments());
    flow.step("ship", this::ship).asPivot();
    return flow;
  }

  private SagaFlow<Invoice> withMail(String step) {
    var flow = flow(2);
    flow.step(
        step,
        it -> {
          String text = it.data().id() + " mail at " + host.node().monotonic().nanos();
          mails.enqueue(it.idempotencyKey(), text).toCompletableFuture().get();
          call(it, "archive");
        });
    return flow;
  }

  private void ship(SagaContext<Invoice> it) throws IOException, SQLException {
    if (it.data().isSoldOut()) {
      throw RejectedException.conclusive("sold out");
    }
    call(it, "ship");
  }

  private void call(SagaContext<Invoice> it, String what) throws IOException, SQLException {
    String effect = it.data().id() + " " + what;
    host.ledger().call(PROVIDER, it.idempotencyKey(), effect);
    if (effect.hashCode() % 3 == 0 && host.ledger().callsWith(it.idempotencyKey()) == 1) {
      throw new IOException("the reply to '%s' is lost".formatted(effect));
    }
  }

  /** Uses the management route with its header, without a socket. */
  private CompletionStage<String> postPayment(Payment payment) {
    String body = "{\"value\": \"\\\"%s\\\"\"}".formatted(payment.id());
    return routes
        .call("POST", "/sagas/invoice:%s/1/signals/paid".formatted(payment.invoice()))
        .with(body.getBytes(UTF_8), Optional.of(payment.id()))
        .thenApply(
            response -> {
              if (response.status() != 200) {
                throw new RejectedException(response.toString());
              }
              return String.valueOf(response.fields().get("delivery"));
            });
  }

  static void define(Plan<EveryPattern.Node> plan) {
    plan.operation(
        "open-invoice", Invoice.class, (node, it) -> of(node).invoices.start(it.id(), it));
    plan.operation(
        "pay",
        Payment.class,
        String.class,
        (node, it) ->
            of(node).invoices.signal(it.invoice(), PAID, it.id(), it.id()).thenApply(Enum::name));
    plan.operation(
        "post-payment", Payment.class, String.class, (node, it) -> of(node).postPayment(it));
    plan.operation(
        "cancel-invoice",
        String.class,
        Boolean.class,
        (node, id) -> of(node).invoices.cancel(id, "by the customer"));
    plan.operation(
        "find-invoice",
        String.class,
        Outcome.class,
        (node, id) ->
            of(node)
                .invoices
                .find(id)
                .thenApply(Optional::orElseThrow)
                .thenApply(it -> new Outcome(it.status(), it.version())));
    plan.query(
        "invoice-dead-letters",
        Ids.class,
        node -> of(node).invoices.deadLetterQueue().list(1_000).thenApply(Invoicing::ids));
  }

  private static Ids ids(List<DeadLetters.Entry> entries) {
    return new Ids(entries.stream().map(DeadLetters.Entry::id).toList());
  }

  private static Invoicing of(EveryPattern.Node node) {
    return node.invoicing().orElseThrow();
  }
}
