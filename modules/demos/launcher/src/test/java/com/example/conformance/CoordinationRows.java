package com.example.conformance;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.fencing.SqlFence;
import dev.troupe.coordination.registry.Services;
import dev.troupe.core.extension.RejectedException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.stream.javadsl.Sink;

/** The rows that use the coordination service. */
final class CoordinationRows {
  /** The provider that hears of each node that was still registered when it stopped serving. */
  static final String LATE_DEREGISTRATION = "late-deregistration";

  private CoordinationRows() {}

  static List<Row> all() {
    return List.of(
        Row.of("lock", CoordinationRows::lock, "Distributed Lock", "Lease", "Fencing Token"),
        Row.of("swap", CoordinationRows::swap, "Compare and Swap"),
        Row.of("watch", CoordinationRows::watch, "Configuration and State Watch"),
        Row.of("election", CoordinationRows::election, "Leader Election for Applications"),
        Row.of("registry", CoordinationRows::registry, "Service Registry")
            .checkedBy(Row::listsTheNodes),
        Row.of("jobs", CoordinationRows::jobs, "Job Queue"),
        Row.of("limiter", CoordinationRows::limiter, "Rate Limiter"));
  }

  private static Row.Service lock(Host host) {
    var coordination = CoordinationService.get(host.system());
    var fence = new SqlFence();
    return host.calling(
        "lock",
        id ->
            coordination.callWithLock(
                "interest",
                Host.TIMEOUT,
                lock -> {
                  try (var connection = host.ledger().connect()) {
                    connection.setAutoCommit(false);
                    fence.check(connection, "interest", lock.token());
                    host.ledger().call(connection, "lock", id + "@" + lock.token(), id);
                    connection.commit();
                    return id;
                  }
                }));
  }

  private static Row.Service swap(Host host) {
    var keys = CoordinationService.get(host.system()).keys(Ids.class);
    return new Row.Service(
        id -> keys.update("invoices", last -> last.orElse(Ids.NONE).plus(id)),
        ids -> keys.get("invoices").thenApply(it -> it.value().orElse(Ids.NONE).all()));
  }

  private static Row.Service watch(Host host) {
    var keys = CoordinationService.get(host.system()).keys(String.class);
    var flags = new AtomicReference<Map<String, String>>(Map.of());
    keys.watch("flags/").to(Sink.foreach(flags::set)).run(host.system());
    return new Row.Service(
        id -> keys.put("flags/" + id, id),
        ids -> completedStage(List.copyOf(flags.get().values())));
  }

  private static Row.Service election(Host host) {
    CoordinationService.get(host.system())
        .runWhileLocked("bank-poller", held -> host.poller("election"));
    return host.polled("election");
  }

  private static Row.Service registry(Host host) {
    var coordination = CoordinationService.get(host.system());
    var protocol = coordination.protocol();
    var all = new AtomicReference<List<String>>(List.of());
    host.guardian().spawn(Services.register(protocol, "orders", host.name(), "up"), "address");
    host.guardian()
        .spawn(
            Services.observe(protocol, "orders", it -> all.set(List.copyOf(it.keySet()))),
            "addresses");
    // An HTTP server stops accepting connections in this phase.
    CoordinatedShutdown.get(host.system())
        .addTask(
            CoordinatedShutdown.PhaseServiceUnbind(),
            "unbind",
            () ->
                coordination
                    .keys(String.class)
                    .get("services/orders/" + host.name())
                    .handle(
                        (key, noQuorum) -> {
                          if (noQuorum == null && key.value().isPresent()) {
                            host.ledger().tryCall(LATE_DEREGISTRATION, host.name(), host.name());
                          }
                          return Done.done();
                        }));
    CoordinatedShutdown.get(host.system())
        .addTask(CoordinatedShutdown.PhaseServiceUnbind(), "readiness", () -> recordIfReady(host));
    return Row.Service.showing(() -> completedStage(all.get()));
  }

  /** A load balancer learns from the readiness check that a node serves. */
  private static CompletionStage<Done> recordIfReady(Host host) {
    return JournalAdmin.get(host.system())
        .readiness()
        .thenApply(
            health -> {
              if (health.healthy()) {
                host.ledger().tryCall(LATE_DEREGISTRATION, host.name(), host.name());
              }
              return Done.done();
            });
  }

  private static Row.Service jobs(Host host) {
    var coordination = CoordinationService.get(host.system());
    var receipts = coordination.jobQueue("receipts", String.class);
    receipts.handle(job -> host.ledger().call("jobs", job.payload(), job.payload()));
    var reports = coordination.jobQueue("reports", String.class);
    reports.schedule("each-minute", "* * * * *", ZoneOffset.UTC, tick -> "until " + tick);
    reports.handle(job -> host.ledger().call("reports", job.payload(), job.payload()));
    return host.calling("jobs", id -> receipts.enqueue("receipt-" + id, id));
  }

  private static Row.Service limiter(Host host) {
    var limiter = CoordinationService.get(host.system()).rateLimiter("bank", 100);
    return host.calling(
        "limiter",
        id ->
            limiter
                .acquire()
                .thenCompose(
                    isPermitted ->
                        isPermitted
                            ? host.ledger().callAsync("limiter", id, id)
                            : failedStage(new RejectedException("the rate limit is reached"))));
  }
}
