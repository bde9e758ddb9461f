package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Signals that are sent over HTTP to a loop, which books each value until it gets "end". */
@Tag("slow")
@Timeout(120)
class SignalRouteTest {
  record Payment(String signalId) implements Signal.Identified {}

  private static final String ADMIN = "admin-0123456789abcdef";

  @TempDir private static Path folder;
  private static ManagedNode node;

  private final List<String> booked = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() throws Exception {
    String settings =
        """
        troupe { node-name = n1, voters = [n1], saga.shards = 1 }
        troupe.cluster-journal { nodes = [n1], node = n1, replication-factor = 1 }
        troupe.management { application-data = on, admin-token-file = "%s" }
        pekko.persistence.journal.plugin = troupe.cluster-journal
        pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
        """
            .formatted(Files.writeString(folder.resolve("admin"), ADMIN));
    node = new ManagedNode(folder, ManagedNode.freePort(), settings);
    node.await("/ready", "200 ");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private <V> Sagas<String> startLoop(String name, Signal<V> paid, V end) {
    var flow = new SagaFlow<>(name, 1, String.class);
    var payment = flow.await(paid, Duration.ofDays(1));
    flow.step("book", it -> booked.add(it.get(payment).toString())).leavingNothing();
    flow.repeatFrom(payment, it -> !it.get(payment).equals(end));
    flow.step("close", it -> {}).asPivot();
    var sagas = Transactions.get(node.system()).sagas(flow);
    sagas.start("a", "").toCompletableFuture().join();
    return sagas;
  }

  private static void post(String name, String json, String key) throws Exception {
    String response =
        node.send(
            "POST",
            "/troupe/sagas/%s:a/1/signals/paid".formatted(name),
            JsonNodeFactory.instance.objectNode().put("value", json).toString(),
            "Authorization",
            "Bearer " + ADMIN,
            "Idempotency-Key",
            key);
    assertThat(response).startsWith("200").contains("accepted");
  }

  private static <V> void finish(Sagas<String> sagas, Signal<V> paid, V end) {
    sagas.signal("a", paid, end).toCompletableFuture().join();
    sagas.run("a", "", Duration.ofMinutes(1)).toCompletableFuture().join();
  }

  @Test
  void idempotencyKeyIsTheSignalsId() throws Exception {
    var paid = new Signal<>("paid", Integer.class);
    var invoices = startLoop("invoice", paid, 0);

    post("invoice", "50", "\"evt_1\"");
    post("invoice", "50", "\"evt_1\"");
    post("invoice", "50", "evt_1");
    invoices.signal("a", paid, 50, "evt_1").toCompletableFuture().join();
    post("invoice", "50", "evt_2");
    post("invoice", "7", "payment #3");
    post("invoice", "7", "payment #3");
    finish(invoices, paid, 0);

    assertThat(booked).containsExactly("50", "50", "7", "0");
  }

  @Test
  void valueWithItsOwnIdKeepsThatId() throws Exception {
    var paid = new Signal<>("paid", Payment.class);
    var bills = startLoop("bill", paid, new Payment("end"));

    post("bill", "{\"signalId\":\"evt_1\"}", "from-the-operator");
    bills.signal("a", paid, new Payment("evt_1")).toCompletableFuture().join();
    finish(bills, paid, new Payment("end"));

    assertThat(booked).hasSize(2);
  }
}
