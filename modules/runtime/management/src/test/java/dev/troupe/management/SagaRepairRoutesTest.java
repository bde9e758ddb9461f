package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.saga.Step;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stopping and settling over HTTP. */
@Tag("slow")
@Timeout(120)
class SagaRepairRoutesTest {
  private static final String ADMIN = "admin-0123456789abcdef";
  private static final String SAGA = "/sagas/order:a/1";
  private static final ObjectMapper JSON = new ObjectMapper();

  record Payment(String id, int cents) {}

  private final SagaFlow<String> flow = new SagaFlow<>("order", 1, String.class);
  private final List<String> effects = new CopyOnWriteArrayList<>();

  /** One node that runs one saga of the flow. */
  private final class Shop implements AutoCloseable {
    private final ManagedNode node;

    Shop(Path folder, String settings) throws Exception {
      String base =
          """
          troupe { node-name = n1, voters = [n1] }
          troupe.cluster-journal { nodes = [n1], node = n1, replication-factor = 1 }
          troupe.management { application-data = on, admin-token-file = "%s" }
          pekko.persistence.journal.plugin = troupe.cluster-journal
          pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
          """
              .formatted(Files.writeString(folder.resolve("admin"), ADMIN));
      node = new ManagedNode(folder, ManagedNode.freePort(), base + settings);
      node.await("/ready", "200 ");
      Transactions.get(node.system()).sagas(flow).start("a", "anvil").toCompletableFuture().join();
    }

    String send(String method, String path, String body) throws Exception {
      return node.send(method, "/troupe" + path, body, "Authorization", "Bearer " + ADMIN);
    }

    String post(String verb, Map<String, String> fields) throws Exception {
      var body = JSON.createObjectNode().put("by", "ada");
      if (verb.equals("settle")) {
        body.putNull("result");
      }
      fields.forEach(body::put);
      return send("POST", SAGA + "/" + verb, body.toString());
    }

    String command(String verb) throws Exception {
      return post(verb, verb.equals("resume") ? Map.of() : Map.of("reason", "by hand"));
    }

    String settle(String step, String as) throws Exception {
      return post("settle", Map.of("step", step, "as", as, "reason", "by hand"));
    }

    String settle(String step, String as, String result) throws Exception {
      return post("settle", Map.of("step", step, "as", as, "result", result, "reason", "by hand"));
    }

    /** Returns the saga once a field contains the text. The test's timeout ends the wait. */
    JsonNode await(String field, String text) throws Exception {
      while (true) {
        JsonNode saga = JSON.readTree(send("GET", SAGA, "").substring("200 ".length()));
        if (saga.at(field).toString().contains(text)) {
          return saga;
        }
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }

    @Override
    public void close() {
      node.close();
    }
  }

  private static List<String> commands(JsonNode saga) {
    return saga.path("remedies").properties().stream()
        .filter(it -> it.getValue().asBoolean())
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void retryAfterTheKeysHaveExpiredNeedsAConfirmation(@TempDir Path folder) throws Exception {
    flow.step("charge", it -> {}).asPivot();
    flow.step(
        "ship",
        it -> {
          throw new RejectedException("no such address");
        });
    try (var shop = new Shop(folder, "troupe.idempotency-ttl = 1s")) {
      var mails = CoordinationService.get(shop.node.system()).jobQueue("mails", String.class);
      mails.handle(
          it -> {
            throw new RejectedException("no such address");
          });
      long job = mails.enqueue("ada").toCompletableFuture().join();

      for (String route :
          List.of(
              SAGA + "/resume",
              "/sagas/resume",
              "/jobs/mails/%d/redrive".formatted(job),
              "/dead-letters/jobs/mails/%d/redrive".formatted(job),
              "/dead-letters/jobs/mails/redrive")) {
        String body = route.startsWith(SAGA) ? "{\"by\":\"ada\"}" : "";
        while (!shop.send("POST", route, body).contains("needs_confirmation")) {
          TimeUnit.MILLISECONDS.sleep(100);
        }
        assertThat(shop.send("POST", route, body)).startsWith("409").contains("take effect again");
        assertThat(shop.send("POST", route + "?confirm=true", body))
            .startsWith("20")
            .doesNotContainPattern(": ?0");
      }
    }
  }

  @Test
  void failingRefundIsStoppedAndSettledAndTheStockIsReleased(@TempDir Path folder)
      throws Exception {
    flow.step("reserve", it -> {}).compensatedBy((it, none) -> effects.add("release"));
    flow.step("charge", it -> {})
        .compensatedBy(
            (it, none) -> {
              throw new IOException("the bank is down");
            });
    flow.step(
            "ship",
            it -> {
              throw new RejectedException("no such address");
            })
        .asPivot();
    try (var shop = new Shop(folder, "")) {
      shop.await("/note", "the bank is down");
      assertThat(commands(shop.await("/remedies/stop", "true"))).containsExactly("stop");
      assertThat(shop.command("abandon")).startsWith("409").contains("Stop it first");
      assertThat(shop.settle("charge", "undone")).startsWith("409").contains("stop it before");

      assertThat(shop.command("stop")).startsWith("202");
      assertThat(commands(shop.await("/remedies/settle_undone", "charge")))
          .containsExactly("resume", "abandon");
      assertThat(shop.send("POST", "/sagas/resume", "")).containsPattern("\"resumed\" ?: ?0");
      assertThat(shop.settle("charge", "gone")).startsWith("400").contains("'gone'");
      assertThat(shop.settle("charge", "undone", "1")).startsWith("400").contains("has none");
      assertThat(shop.settle("refund", "undone"))
          .startsWith("409")
          .contains("'refund'", "'charge'");
      assertThat(shop.settle("charge", "done")).contains("'reserve' or 'charge' as undone");
      assertThat(shop.settle("charge", "undone")).startsWith("202");
      assertThat(shop.command("resume")).startsWith("202");

      assertThat(commands(shop.await("/state", "compensated"))).isEmpty();
      assertThat(effects).containsExactly("release");
      assertThat(shop.send("GET", SAGA + "/history", "")).contains("settled as undone by ada");
      assertThat(shop.command("stop")).startsWith("409").contains("has finished");
      assertThat(shop.command("abandon")).doesNotContain("Stop it first");
      assertThat(shop.send("POST", "/sagas/order:b/1/stop", "{\"by\":\"a\",\"reason\":\"b\"}"))
          .startsWith("404");
    }
  }

  @Test
  void resultsAreCheckedAndReachLaterSteps(@TempDir Path folder) throws Exception {
    var charge =
        flow.step("charge", Payment.class, it -> new Payment("x".repeat(1_000_000), 5)).asPivot();
    flow.step(Step.of("undeployed", "label"));
    flow.step("ship", it -> effects.add(it.get(charge).id()));
    try (var shop = new Shop(folder, "")) {
      shop.await("/remedies/settle_done", "charge");
      assertThat(shop.settle("charge", "done")).startsWith("409").contains("supply the Payment");
      for (String wrong :
          List.of(
              "7",
              "null",
              "{",
              "{\"id\":\"p\",\"cents\":\"many\"}",
              "{\"idd\":\"p\",\"cents\":5}")) {
        assertThat(shop.settle("charge", "done", wrong))
            .as(wrong)
            .startsWith("409")
            .contains("Payment");
      }
      assertThat(shop.settle("charge", "done", "{\"id\":\"p7\",\"cents\":5}")).startsWith("202");
      shop.command("resume");
      shop.command("stop");
      String label = shop.await("/remedies/settle_done", "\"").at("/steps/1/step").asText();
      assertThat(shop.settle(label, "done", "{\"parcel\":\"z9\"}")).startsWith("202");
      shop.command("resume");

      assertThat(shop.await("/state", "completed").at("/steps/1/result").asText()).contains("z9");
      assertThat(effects).containsExactly("p7");
    }
  }

  @Test
  void remediesArePresumedDuringAnUpgrade(@TempDir Path folder) throws Exception {
    flow.sleep("cool-off", Duration.ofDays(1));
    try (var shop = new Shop(folder, "troupe.replicated-log.max-feature-level = 4")) {
      assertThat(commands(shop.await("/remedies/caveat", "level 5"))).containsExactly("cancel");
      assertThat(shop.command("stop")).startsWith("202");
      assertThat(commands(shop.await("/state", "parked"))).containsExactly("resume", "abandon");
    }
  }
}
