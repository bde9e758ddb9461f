package dev.troupe.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.live.LiveNode;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.trace.Trace;
import dev.troupe.resilience.breaker.CircuitBreaker.State;
import dev.troupe.resilience.deadline.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DependencyTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private record Charge(int cents, Deadline deadline, ActorRef<String> replyTo) {}

  private static final Exchange<Charge, String> CHARGES =
      new Exchange<>(
          Charge::replyTo,
          Charge::deadline,
          (charge, deadline, replyTo) -> new Charge(charge.cents(), deadline, replyTo),
          (charge, why) -> "not charged: " + why.getMessage());

  /** Does not reply if there is nothing to charge. */
  private static final Behavior<Charge> BANK =
      Behaviors.receiveMessage(
          charge -> {
            if (charge.cents() > 0) {
              charge.replyTo().tell("charged " + charge.cents());
            }
            return Behaviors.same();
          });

  /** Each retry passes through the breaker, and a call that the breaker rejects is not retried. */
  @Test
  void guardsAreNestedInOrder() {
    try (var host =
        new SimulatedHost(
            "troupe.resilience.bank { circuit-breaker.minimum-number-of-calls = 5, retry.wait-duration = 10ms }")) {
      var bank = host.there(system -> Dependency.of(system, host.context(), "bank"));
      Dependency same = host.there(system -> Dependency.of(system, host.context(), "bank"));
      assertThat(same).isSameAs(bank);
      var made = new CopyOnWriteArrayList<Deadline>();
      for (int i = 0; i < 3; i++) {
        host.there(
            system ->
                bank.call(
                    host.deadline(Duration.ofSeconds(10)),
                    left -> {
                      made.add(left);
                      return CompletableFuture.failedFuture(new IllegalStateException("down"));
                    }));
        host.pass(Duration.ofSeconds(1));
      }
      assertThat(made).hasSize(5);
      assertThat(bank.circuitBreaker().state()).isEqualTo(State.OPEN);
      assertThat(bank.bulkhead().availableConcurrentCalls()).isEqualTo(100);
    }
  }

  /** Callers with a deadline of 20 ms must not open the circuit for others. */
  @Test
  void veryShortDeadlinesDoNotOpenTheCircuit() {
    try (var host = new SimulatedHost("troupe.resilience.\"a.bank\".retry.max-attempts = 1")) {
      var bank = host.there(system -> Dependency.of(system, host.context(), "a.bank"));
      for (int i = 0; i < 50; i++) {
        host.there(
            system ->
                bank.call(
                    host.deadline(Duration.ofMillis(20)),
                    left -> SimulatedHost.after(system, Duration.ofMillis(50), "paid")));
        host.pass(Duration.ofMillis(60));
      }
      assertThat(bank.circuitBreaker().state()).isEqualTo(State.CLOSED);
    }
  }

  /** The request of an abandoned attempt must not be processed alongside its retry. */
  @Test
  void calleeReceivesTheAttemptsDeadline() {
    try (var host =
        new SimulatedHost("troupe.resilience.bank.time-limiter.timeout-duration = 1s")) {
      var told = new CopyOnWriteArrayList<Duration>();
      host.there(
          system -> {
            Behavior<Charge> silent =
                Behaviors.receiveMessage(
                    charge -> {
                      told.add(charge.deadline().left());
                      return Behaviors.same();
                    });
            var bank = system.systemActorOf(silent, "bank", Props.empty());
            return Dependency.of(system, host.context(), "bank")
                .<Charge, String>ask(
                    host.deadline(LONG), bank, (left, replyTo) -> new Charge(5, left, replyTo));
          });
      host.pass(LONG);
      assertThat(told).hasSize(3).allMatch(left -> left.compareTo(Duration.ofSeconds(1)) < 0);
    }
  }

  @Test
  void callsFailWhenTheSystemEnds() {
    var kit = ActorTestKit.create();
    var bank =
        Dependency.of(
            kit.system(), LiveNode.of(new NodeId("n1"), kit.system(), Trace.none()), "bank");
    var open =
        bank.call(Deadline.in(kit.system(), LONG), left -> new CompletableFuture<>())
            .toCompletableFuture();
    kit.shutdownTestKit();
    assertThat(open).failsWithin(Duration.ofSeconds(10));
  }

  /** Callers use the proxy exactly as they would use the bank. */
  @Test
  void proxyGuardsAnActor() {
    try (var host = new SimulatedHost("troupe.resilience.bank.retry.max-attempts = 1")) {
      var answers = new CopyOnWriteArrayList<String>();
      host.there(
          system -> {
            var bank = system.systemActorOf(BANK, "bank", Props.empty());
            var guard = Dependency.of(system, host.context(), "bank");
            var before =
                system.systemActorOf(CHARGES.before(bank, guard), "before-bank", Props.empty());
            Behavior<String> noting =
                Behaviors.receiveMessage(
                    answer -> {
                      answers.add(answer);
                      return Behaviors.same();
                    });
            var client = system.systemActorOf(noting, "client", Props.empty());
            before.tell(new Charge(5, host.deadline(Duration.ofSeconds(1)), client));
            before.tell(new Charge(0, host.deadline(Duration.ofSeconds(1)), client));
            return before;
          });
      host.pass(Duration.ofSeconds(3));
      assertThat(answers).hasSize(2).contains("charged 5");
      assertThat(answers.get(1)).startsWith("not charged: ").contains("did not answer");
    }
  }

  /** The headers arrive, but the body never does. */
  @Test
  void stalledHttpBodyHoldsNoPermit() throws IOException {
    var kit = ActorTestKit.create();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> exchange.sendResponseHeaders(200, 1000));
    server.start();
    try (var client = HttpClient.newHttpClient()) {
      var bank =
          Dependency.of(
              kit.system(), LiveNode.of(new NodeId("n1"), kit.system(), Trace.none()), "bank");
      var uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
      var call =
          HttpCall.of(
              kit.system(), client, HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      var answer = bank.call(Deadline.in(kit.system(), Duration.ofMillis(500)), call);
      assertThat(answer.toCompletableFuture()).failsWithin(Duration.ofSeconds(10));
      kit.createTestProbe()
          .awaitAssert(
              () -> {
                assertThat(bank.bulkhead().availableConcurrentCalls()).isEqualTo(100);
                return 0;
              });
      client.shutdownNow();
    } finally {
      server.stop(0);
      kit.shutdownTestKit();
    }
  }

  @Test
  void aRequestOverHttpCarriesItsDeadlineAndIsTriedAgain() throws IOException {
    var kit = ActorTestKit.create();
    var statuses = new CopyOnWriteArrayList<>(List.of(503, 200, 501));
    var deadlines = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          deadlines.add(exchange.getRequestHeaders().getFirst(Deadline.HEADER));
          exchange.sendResponseHeaders(statuses.removeFirst(), -1);
          exchange.close();
        });
    server.start();
    try (var client = HttpClient.newHttpClient()) {
      var node = LiveNode.of(new NodeId("n1"), kit.system(), Trace.none());
      var bank = Dependency.of(kit.system(), node, "bank");
      var uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
      var call =
          HttpCall.of(
              kit.system(), client, HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding());
      var answer = bank.call(Deadline.in(kit.system(), LONG), call).toCompletableFuture().join();
      assertThat(answer.statusCode()).isEqualTo(200);
      assertThat(deadlines).hasSize(2).allMatch(left -> left.matches("5\\d{4}m"));
      assertThatThrownBy(
              () -> bank.call(Deadline.in(kit.system(), LONG), call).toCompletableFuture().join())
          .hasMessageContaining("answered 501");
      assertThat(deadlines).hasSize(3);
    } finally {
      server.stop(0);
      kit.shutdownTestKit();
    }
  }

  @Test
  void cancelledCallIsNotRetried() {
    try (var host = new SimulatedHost("")) {
      var attempts = new AtomicInteger();
      var bank = host.there(system -> Dependency.of(system, host.context(), "bank"));
      Guard.Call<String> failing =
          left -> {
            attempts.incrementAndGet();
            throw new IllegalStateException("down");
          };
      host.there(
          system -> bank.call(host.deadline(LONG), failing).toCompletableFuture().cancel(true));
      host.pass(LONG);
      assertThat(attempts).hasValue(1);
    }
  }

  @Test
  void settingsAcceptTheValuesOfResilience4j() {
    var config =
        ConfigFactory.parseString(
            """
            troupe.resilience.bank.retry.wait-duration = 20s
            troupe.resilience.bank.circuit-breaker {
              sliding-window-type = TIME_BASED
              wait-duration-in-open-state = 2m
              max-wait-duration-in-half-open-state = 0
            }
            """);
    var settings = ResilienceSettings.from(config.withFallback(ConfigFactory.load()), "bank");
    assertThat(settings.circuitBreaker().timed()).isTrue();
    assertThat(settings.circuitBreaker().exponentialMaxWaitDurationInOpenState()).hasMinutes(2);
    assertThat(settings.retry().backoff().most()).hasSeconds(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"120", "Fri, 31 Dec 2100 23:59:59 GMT"})
  void retryThatTheServerPostponesPastTheDeadlineIsSkipped(String retryAfter) throws IOException {
    var kit = ActorTestKit.create();
    var requests = new AtomicInteger();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          exchange.getResponseHeaders().set("Retry-After", retryAfter);
          exchange.sendResponseHeaders(503, -1);
          exchange.close();
        });
    server.start();
    try (var client = HttpClient.newHttpClient()) {
      var bank =
          Dependency.of(
              kit.system(), LiveNode.of(new NodeId("n1"), kit.system(), Trace.none()), "bank");
      var uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
      var call =
          HttpCall.of(
              kit.system(), client, HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding());
      assertThatThrownBy(
              () -> bank.call(Deadline.in(kit.system(), LONG), call).toCompletableFuture().join())
          .hasMessageContaining("503");
      assertThat(requests).hasValue(1);
    } finally {
      server.stop(0);
      kit.shutdownTestKit();
    }
  }
}
