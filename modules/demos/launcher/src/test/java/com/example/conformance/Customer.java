package com.example.conformance;

import com.example.conformance.Invoicing.Invoice;
import com.example.conformance.Invoicing.Payment;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.workload.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Opens one invoice of {@link Invoicing}, pays it, and perhaps cancels it or pays too often. It
 * retries each request until it is answered, and sends each payment once more by the other route.
 */
final class Customer {
  private static final ObjectMapper JSON = new ObjectMapper();

  final Invoice invoice;
  final int payments;
  final boolean cancels;

  /** The ids of the payments that the saga has accepted. */
  final Set<String> accepted = new TreeSet<>();

  private final Deployment cluster;
  private final SplittableRandom random;
  private boolean isDone;

  Customer(Deployment cluster, String id, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
    this.invoice = new Invoice(id, random.nextInt(1, 4), random.nextInt(5) == 0);
    this.cancels = random.nextInt(5) == 0;
    int surplus = random.nextInt(5) == 0 ? 1 : 0;
    this.payments = cancels ? random.nextInt(2) : invoice.instalments() + surplus;
  }

  void start() {
    send("open-invoice", invoice, any -> pay(1));
  }

  boolean isDone() {
    return isDone;
  }

  private void pay(int number) {
    if (number > payments) {
      finish();
      return;
    }
    var payment = new Payment(invoice.id(), "p" + number);
    var routes =
        random.nextBoolean() ? List.of("pay", "post-payment") : List.of("post-payment", "pay");
    deliver(
        routes.getFirst(),
        payment,
        () -> deliver(routes.getLast(), payment, () -> pay(number + 1)));
  }

  private void deliver(String route, Payment payment, Runnable then) {
    send(
        route,
        payment,
        delivery -> {
          if (delivery.toLowerCase(Locale.ROOT).contains("accepted")) {
            accepted.add(payment.id());
          }
          then.run();
        });
  }

  private void finish() {
    if (cancels) {
      send("cancel-invoice", invoice.id(), any -> isDone = true);
    } else {
      isDone = true;
    }
  }

  private void send(String operation, Object argument, Consumer<String> then) {
    cluster.after(
        Duration.ofMillis(random.nextInt(3_000)),
        () ->
            cluster.send(
                cluster.nodes().get(random.nextInt(cluster.nodes().size())),
                operation,
                JSON.valueToTree(argument).toString(),
                reply -> {
                  if (reply.kind() == Reply.Kind.SUCCEEDED) {
                    then.accept(reply.value());
                  } else {
                    send(operation, argument, then);
                  }
                }));
  }
}
