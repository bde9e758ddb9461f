package dev.troupe.resilience.example;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import dev.troupe.resilience.deadline.Deadline;
import dev.troupe.resilience.example.Bank.Price;
import dev.troupe.resilience.example.Bank.Quote;
import dev.troupe.resilience.waitinglist.RequestWaitingList;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The examples of this module's manual page, run. */
class ExamplesTest {

  private static final ActorTestKit KIT = ActorTestKit.create();

  private final LiveNode node = LiveNode.of(new NodeId("n1"), KIT.system(), Trace.none());
  private final Deadline deadline = Deadline.in(KIT.system(), Duration.ofSeconds(10));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void anAccountIsCharged() {
    var account = KIT.spawn(Bank.account(node));
    var paid = new Bank(KIT.system(), node).pay(account, 5, deadline).toCompletableFuture().join();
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
      var rates = new Bank(KIT.system(), node).rates(client, uri, deadline);
      assertThat(rates.toCompletableFuture().join().body()).isEqualTo("1.5");
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aPriceIsAsked() {
    Behavior<Price> shop =
        Behaviors.receiveMessage(
            price -> {
              price.replyTo().tell(new Quote(price.request(), 300));
              return Behaviors.same();
            });
    var waiting = new RequestWaitingList<Quote>("shop", 1000, KIT.system(), node);
    var quote = Bank.price(waiting, KIT.spawn(waiting.receiver()), KIT.spawn(shop), deadline);
    assertThat(quote.toCompletableFuture().join().cents()).isEqualTo(300);
  }
}
