package com.example.soak;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.troupe.clusterjournal.JournalAdmin;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.coordination.extension.JobQueue;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaContext;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** One node, in plain blocking Java. Its release decides which version of the saga it starts. */
public final class Application {

  record Order(int number) {}

  private final ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "soak");
  private final Http http = new Http();
  private final int providerPort;
  private final JobQueue<Order> receipts;
  private final Sagas<Order> payments;

  private Application(int providerPort, int release) {
    this.providerPort = providerPort;
    receipts = CoordinationService.get(system).jobQueue("receipts", Order.class);
    receipts.withConcurrency(8).handle(job -> call("mail", job.payload(), "job-" + job.jobId()));
    payments = Transactions.get(system).sagas(flow(release), flow(3 - release).build());
  }

  /** Takes its HTTP port, the provider's port, and the release: 1 or 2. */
  public static void main(String[] args) throws IOException {
    var node = new Application(Integer.parseInt(args[1]), Integer.parseInt(args[2]));
    String host = node.system.address().getHost().orElseThrow();
    var server = HttpServer.create(new InetSocketAddress(host, Integer.parseInt(args[0])), 0);
    server.createContext("/", node::serve);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  private SagaFlow<Order> flow(int version) {
    var flow = new SagaFlow<>("payment", version, Order.class);
    flow.step("charge", it -> call("charge", it)).compensatedBy((it, none) -> call("refund", it));
    if (version == 2) {
      flow.sleep("cooling-off", Duration.ofSeconds(20))
          .onlyIf(it -> !Bursts.includes(it.data().number()));
    }
    flow.step("ship", it -> call("ship", it)).asPivot();
    flow.step(
        "receipt",
        it -> receipts.enqueue(it.idempotencyKey(), it.data()).toCompletableFuture().get());
    return flow;
  }

  private void call(String operation, SagaContext<Order> step)
      throws IOException, InterruptedException {
    call(operation, step.data(), step.idempotencyKey());
  }

  private void call(String operation, Order order, String key)
      throws IOException, InterruptedException {
    String reply = http.post("127.0.0.1", providerPort, operation + "/" + order.number(), key);
    if (reply.equals(Provider.REFUSED)) {
      throw RejectedException.conclusive("the provider has refused to " + operation);
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath().substring(1);
    try {
      Http.reply(exchange, 200, answer(path.split("/", -1)));
    } catch (CompletionException e) {
      Http.reply(exchange, 503, e.getCause().toString());
    }
  }

  private String answer(String[] path) {
    return switch (path[0]) {
      case "problems" ->
          String.join(
              "\n", JournalAdmin.get(system).status().toCompletableFuture().join().problems());
      case "usage" -> {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        long heap = memory.getHeapMemoryUsage().getUsed();
        var threads = ManagementFactory.getThreadMXBean();
        int peak = threads.getPeakThreadCount();
        threads.resetPeakThreadCount();
        yield heap + " " + threads.getThreadCount() + " " + peak;
      }
      case "offer" ->
          Offer.make(
                  Integer.parseInt(path[1]),
                  Integer.parseInt(path[2]),
                  Integer.parseInt(path[3]),
                  this::start)
              .encode();
      default -> start(Integer.parseInt(path[0])).toCompletableFuture().join().toString();
    };
  }

  private CompletionStage<?> start(int order) {
    return payments.start(String.valueOf(order), new Order(order));
  }
}
