package dev.troupe.starter;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.simulation.Simulation;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.SagaStatus;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.SagaParticipant;
import dev.troupe.transactions.typedsaga.Sagas;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A simulated node with default settings, a flow, and a wallet that its steps can overdraw. */
abstract class WalletFixture {
  private static final String SETTINGS =
      """
      include required(classpath("troupe.conf"))
      troupe.voters = [n1]
      troupe.cluster-journal.nodes = [n1]
      troupe.store { nodes = [n1], replication-factor = 1 }
      """;

  final Simulation sim =
      Simulation.seeded(1).config(SETTINGS).nodes(1, node -> Behaviors.empty()).start();
  final SagaFlow<Long> flow = new SagaFlow<>("order", 1, Long.class);
  final List<String> calls = new ArrayList<>();
  ActorSystem<?> system;
  SagaParticipant<Long, Long> wallet;

  @BeforeEach
  void startWallet() {
    sim.node("n1").call("test", it -> system = it);
    sim.eventually(ofMinutes(1), "a cluster", sim.cluster()::isWhole).runFor(ofSeconds(10));
    wallet =
        onNode(
            () ->
                Transactions.get(system)
                    .participant("wallet", Long.class, Long.class)
                    .statePer(cents -> "ada", 100L)
                    .action("debit", WalletFixture::debited)
                    .start());
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private static long debited(long balance, long cents) {
    if (cents > balance) {
      throw new RejectedException("insufficient funds");
    }
    return balance - cents;
  }

  CompletionStage<Done> overdraw() {
    calls.add("debit");
    return wallet.perform("key", "debit", 900L);
  }

  static CompletionStage<String> post(Object request) {
    return CompletableFuture.failedStage(new IOException("status 503 for " + request));
  }

  <T> T await(Supplier<CompletionStage<T>> request) {
    var sent = new CompletableFuture<ActorSystem<?>>();
    var reply = sent.thenCompose(any -> request.get());
    sim.node("n1").call("test", sent::complete);
    sim.eventually(ofMinutes(1), "a reply", reply::isDone);
    return reply.join();
  }

  <T> T onNode(Supplier<T> code) {
    return await(() -> completedStage(code.get()));
  }

  SagaStatus statusAfter(Duration time) {
    var orders = onNode(() -> Transactions.get(system).sagas(flow));
    await(() -> orders.start("o1", 1L));
    sim.runFor(time);
    return await(() -> orders.find("o1")).orElseThrow().status();
  }

  Sagas<Long> sleepers() {
    var child = new SagaFlow<>("child", 1, Long.class);
    child.sleep("wait", ofDays(1));
    return onNode(() -> Transactions.get(system).sagas(child));
  }

  boolean paySlowly() throws InterruptedException {
    Thread.sleep(ofSeconds(2));
    return calls.add("paid");
  }
}
