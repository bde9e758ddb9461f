package dev.troupe.resilience.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.extension.Troupe;
import dev.troupe.core.node.NodeContext;
import dev.troupe.resilience.Resilience;
import dev.troupe.resilience.breaker.CircuitBreaker;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.example.Clients.Price;
import dev.troupe.resilience.example.Clients.Quote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run. */
class ExamplesTest {

  private static final String SETTINGS =
      "troupe.resilience.reports.bulkhead { max-concurrent-calls = 4, queue-capacity = 0 }";
  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.parseString(SETTINGS));

  private final NodeContext node = Troupe.get(KIT.system()).node();
  private final Deadline deadline = Deadline.in(KIT.system(), Duration.ofSeconds(10));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void failedCallIsRetried() {
    var attempts = new AtomicInteger();
    var balance =
        new Bank(KIT.system())
            .balance(
                () ->
                    attempts.incrementAndGet() == 1
                        ? CompletableFuture.failedStage(new IOException("reset"))
                        : CompletableFuture.completedStage("7"));
    assertThat(balance.toCompletableFuture().join()).isEqualTo("7");
  }

  @Test
  void deadlineComesFromTheHeaderIfThereIsOne() {
    var bank = new Bank(KIT.system());
    var expired = HttpHeaders.of(Map.of(Deadline.HEADER, List.of("1n")), (name, value) -> true);
    var none = HttpHeaders.of(Map.of(), (name, value) -> true);
    assertThat(bank.deadlineOf(expired).left()).isLessThan(Duration.ofMillis(1));
    assertThat(bank.deadlineOf(none).hasPassed()).isFalse();
  }

  @Test
  void anAccountIsCharged() {
    var account = KIT.spawn(Bank.account(node));
    var paid = new Bank(KIT.system()).pay(account, 5, deadline).toCompletableFuture().join();
    assertThat(paid).isEqualTo("charged 5");
  }

  @Test
  void ratesAreRead() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 3);
          exchange.getResponseBody().write("1.5".getBytes());
          exchange.close();
        });
    server.start();
    try (var client = HttpClient.newHttpClient()) {
      var uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
      var rates = new Bank(KIT.system()).rates(client, uri, deadline);
      assertThat(rates.toCompletableFuture().join().body()).isEqualTo("1.5");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void chargeIsRetriedWithTheSameKey() throws IOException {
    var keys = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          exchange.sendResponseHeaders(keys.size() == 1 ? 503 : 200, -1);
          exchange.close();
        });
    server.start();
    try (var client = HttpClient.newHttpClient()) {
      var uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
      var response = new Clients(KIT.system()).charge(client, uri, "o1");
      assertThat(response.toCompletableFuture().join().statusCode()).isEqualTo(200);
      assertThat(keys).containsExactly("o1", "o1");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void openCircuitReturnsTheFallback() {
    var clients = new Clients(KIT.system());
    assertThat(clients.recommendations(() -> List.of("tea"))).containsExactly("tea");
    var breaker = Resilience.get(KIT.system()).dependency("recommendations").circuitBreaker();
    breaker.transitionTo(CircuitBreaker.State.OPEN);
    assertThat(clients.recommendations(() -> List.of("tea"))).isEmpty();
  }

  @Test
  void fullBulkheadReturnsTheBusyMessage() throws Exception {
    var slow = new CompletableFuture<String>();
    var resilience = Resilience.get(KIT.system());
    var running =
        Stream.generate(() -> resilience.call("reports", Duration.ofSeconds(30), it -> slow))
            .limit(4)
            .toList();
    assertThat(new Clients(KIT.system()).report(() -> slow)).startsWith("Reports are busy");
    slow.complete("report");
    assertThat(running).allMatch(it -> it.toCompletableFuture().join().equals("report"));
  }

  @Test
  void aPriceIsAsked() {
    Behavior<Price> shop =
        Behaviors.receiveMessage(
            price -> {
              price.replyTo().tell(new Quote(price.request(), 300));
              return Behaviors.same();
            });
    var shopRef = KIT.spawn(shop);
    var prices = new CompletableFuture<Function<String, CompletionStage<Quote>>>();
    KIT.spawn(
        Behaviors.<Void>setup(
            context -> {
              prices.complete(Clients.prices(context, shopRef));
              return Behaviors.empty();
            }));
    var quote = prices.join().apply("tea");
    assertThat(quote.toCompletableFuture().join().cents()).isEqualTo(300);
  }
}
