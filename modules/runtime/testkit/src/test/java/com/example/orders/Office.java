package com.example.orders;

import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.pekko.TroupeLease;
import dev.troupe.core.extension.UnavailableException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;

/** The examples of the manual's pages on coordination. */
record Office(ActorSystem<?> system) {

  CompletionStage<Integer> sendAll(List<String> invoices, Consumer<String> mailer) {
    var coordination = CoordinationService.get(system);
    return coordination.callWithLock(
        "invoices",
        Duration.ofSeconds(30),
        lock -> {
          int sent = 0;
          while (sent < invoices.size() && lock.isValid()) { // false once the lease may be gone
            mailer.accept(invoices.get(sent++));
          }
          return sent;
        });
  }

  CompletionStage<Long> nextInvoiceNumber() {
    var numbers = CoordinationService.get(system).keys(Long.class);
    return numbers.update("invoice-number", last -> last.orElse(0L) + 1);
  }

  /** Returns whether the name was free, and now belongs to this customer. */
  boolean claim(String name, String customer) throws ExecutionException, InterruptedException {
    var owners = CoordinationService.get(system).keys(String.class);
    var read = owners.get("names/" + name).toCompletableFuture().get();
    return read.value().isEmpty()
        && owners.compareAndSet(read, customer).toCompletableFuture().get();
  }

  /** Call this once. The result reads this node's copy of the flag, and sends no request. */
  BooleanSupplier acceptsOrders() {
    var flags = new AtomicReference<Map<String, Boolean>>(Map.of());
    var changes = CoordinationService.get(system).keys(Boolean.class).watch("flags/");
    changes.to(Sink.foreach(flags::set)).run(system);
    return () -> flags.get().getOrDefault("accept-orders", false);
  }

  Cancellable pollOnOneNode(LongConsumer poll) {
    return CoordinationService.get(system)
        .runWhileLocked("bank-poller", held -> poller(() -> poll.accept(held.token())));
  }

  static Behavior<String> poller(Runnable poll) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay("tick", "tick", Duration.ZERO, Duration.ofSeconds(10));
          return Behaviors.receiveMessage(
              tick -> {
                poll.run(); // runs in an actor, so it must not block
                return Behaviors.same();
              });
        });
  }

  record Receipt(String order, String email) {}

  CompletionStage<Long> sendReceipt(Consumer<Receipt> mailer) {
    var receipts = CoordinationService.get(system).jobQueue("receipts", Receipt.class);

    // On each node that runs these jobs, when it starts:
    receipts.withConcurrency(4).handle(job -> mailer.accept(job.payload()));

    // On any node:
    return receipts.enqueue("receipt-o1", new Receipt("o1", "ada@example.com"));
  }

  void reportNightly(Consumer<String> writeReport) {
    var zone = ZoneId.of("Europe/Berlin");
    var reports = CoordinationService.get(system).jobQueue("reports", String.class);
    reports.schedule("nightly", "30 2 * * *", zone, tick -> "until " + tick);
    reports.handle(job -> writeReport.accept(job.payload()));
  }

  /** Called by a saga step or a job, which is retried with backoff if this throws. */
  void callBank(Runnable request) throws ExecutionException, InterruptedException {
    var limiter = CoordinationService.get(system).rateLimiter("bank", 100); // per second, in total
    if (!limiter.acquire().toCompletableFuture().get()) {
      throw new UnavailableException("the bank's rate limit is reached");
    }
    request.run();
  }

  /** Called by the singleton "reports" for each write. */
  void write(LongConsumer fencedWrite) {
    OptionalLong token = TroupeLease.ofSingleton(system, "reports").token();
    token.ifPresent(fencedWrite); // empty if this node does not hold the lease
  }
}
