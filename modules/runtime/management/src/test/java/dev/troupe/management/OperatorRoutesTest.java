package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.coordination.extension.CoordinationService;
import dev.troupe.core.extension.RejectedException;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import dev.troupe.transactions.typedsaga.Sagas;
import dev.troupe.transactions.typedsaga.Signal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator asks about sagas, dead letters and schedules. */
@Tag("slow")
@Timeout(120)
class OperatorRoutesTest {
  private static final String ADMIN = "admin-0123456789abcdef";
  private static final String WRITER = "write-0123456789abcdef";
  private static final Signal<Boolean> APPROVAL = new Signal<>("approval", Boolean.class);

  @TempDir private static Path folder;
  private static ManagedNode node;
  private static volatile boolean isShippingClosed = true;

  @BeforeAll
  static void start() throws Exception {
    String settings =
        """
        troupe { node-name = n1, voters = [n1], saga { shards = 2, max-resident-sagas = 5 } }
        troupe.cluster-journal { nodes = [n1], node = n1, replication-factor = 1 }
        troupe.management { application-data = on, admin-token-file = "%s", write-token-file = "%s" }
        pekko.persistence.journal.plugin = troupe.cluster-journal
        pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
        """
            .formatted(
                Files.writeString(folder.resolve("admin"), ADMIN),
                Files.writeString(folder.resolve("write"), WRITER));
    node = new ManagedNode(folder, ManagedNode.freePort(), settings);
    node.await("/ready", "200 ");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String send(String token, String method, String path, String body)
      throws Exception {
    return node.send(method, "/troupe" + path, body, "Authorization", "Bearer " + token);
  }

  /** The test's timeout ends the wait. */
  private static JsonNode await(String path, Predicate<JsonNode> condition) throws Exception {
    while (true) {
      String response = send(ADMIN, "GET", path, "");
      JsonNode body = new ObjectMapper().readTree(response.substring("200 ".length()));
      if (response.startsWith("200") && condition.test(body)) {
        return body;
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private static List<String> pages(String path, String field) throws Exception {
    var ids = new ArrayList<String>();
    JsonNode page;
    do {
      page = await(path + (ids.isEmpty() ? "" : "&after=" + ids.getLast()), any -> true);
      page.get(field).forEach(it -> ids.add(it.get("id").asText()));
    } while (page.get("more").asBoolean());
    return ids;
  }

  private static Sagas<String> orders() {
    var flow = new SagaFlow<>("order", 1, String.class);
    flow.step(
            "charge",
            String.class,
            it -> {
              if (it.data().equals("failing")) {
                throw new IllegalStateException("the bank is down");
              }
              return "payment-7";
            })
        .leavingNothing();
    flow.await(APPROVAL, Duration.ofDays(1));
    flow.step("confirm", String.class, it -> "").asPivot();
    flow.step(
        "ship",
        String.class,
        it -> {
          if (isShippingClosed) {
            throw new RejectedException("closed");
          }
          return "parcel";
        });
    return Transactions.get(node.system()).sagas(flow);
  }

  @Test
  void failingWaitingAndParkedSagasAreListedSignaledAndResumed() throws Exception {
    var orders = orders();
    List<String> keys = IntStream.range(10, 50).mapToObj(i -> "w" + i).toList();
    keys.stream()
        .map(it -> orders.start(it, "good").toCompletableFuture())
        .toList()
        .forEach(CompletableFuture::join);
    orders.start("x", "failing").toCompletableFuture().join();

    JsonNode overview =
        await(
            "/sagas/overview?limit=3",
            it -> it.path("failing").asInt() == 1 && it.path("waiting").asInt() == keys.size());
    assertThat(overview.at("/sagas/0/id").asText()).isEqualTo("order:x/1");
    assertThat(pages("/sagas?state=failing", "sagas")).containsExactly("order:x/1");
    assertThat(pages("/sagas?state=waiting&limit=7", "sagas"))
        .isEqualTo(keys.stream().map(it -> "order:" + it + "/1").toList());
    await("/sagas/order:x/1/history", it -> it.toString().contains("the bank is down"));
    assertThat(send(ADMIN, "GET", "/sagas/order:w10/1/history", "")).contains("payment-7");

    String signals = "/sagas/order:w10/1/signals/";
    assertThat(send(ADMIN, "POST", signals + "typo", "{\"value\":\"true\"}"))
        .startsWith("4")
        .contains("[approval]");
    String escaped = "\\\"\\\",".repeat(20_000);
    assertThat(
            send(ADMIN, "POST", signals + "approval", "{\"value\":\"[%s1]\"}".formatted(escaped)))
        .as("60 kB of JSON get as far as the check of their type")
        .contains("Boolean");
    for (String wrong : List.of("yes", "7", "false true")) {
      assertThat(send(ADMIN, "POST", signals + "approval", "{\"value\":\"%s\"}".formatted(wrong)))
          .startsWith("4")
          .contains("Boolean");
    }
    assertThat(send(ADMIN, "POST", signals + "approval", "{\"value\":\"true\"}"))
        .contains("accepted");
    await("/sagas/overview", it -> it.at("/counts/parked").asInt() == 1);
    isShippingClosed = false;
    assertThat(send(ADMIN, "POST", "/sagas/resume?by=night-shift", ""))
        .containsPattern("\"resumed\" ?: ?1");
    await("/sagas/order:w10/1", it -> it.get("state").asText().equals("completed"));
    assertThat(send(ADMIN, "GET", "/sagas/order:w10/1/history", "")).contains("night-shift");
  }

  @Test
  void deadJobsArePagedAndNeedTheSameRoleOnBothRoutes() throws Exception {
    var queue = CoordinationService.get(node.system()).jobQueue("mail", String.class);
    queue.handle(
        it -> {
          throw new RejectedException("no such address");
        });
    var ids = new ArrayList<String>();
    for (int i = 0; i < 5; i++) {
      ids.add(queue.enqueue("m" + i).toCompletableFuture().join().toString());
    }
    await("/dead-letters/jobs/mail", it -> it.get("dead_letters").size() == 5);

    assertThat(pages("/dead-letters/jobs/mail?limit=2", "dead_letters")).isEqualTo(ids);
    assertThat(send(WRITER, "DELETE", "/jobs/mail/" + ids.get(0), "")).startsWith("20");
    assertThat(send(WRITER, "DELETE", "/dead-letters/jobs/mail/" + ids.get(1), ""))
        .startsWith("20");
    assertThat(send(WRITER, "DELETE", "/dead-letters/views/any/1", "")).startsWith("403");
  }

  @Test
  void scheduleIsListedWithItsTicksUntilItIsCancelled() throws Exception {
    var schedule =
        CoordinationService.get(node.system())
            .jobQueue("reports", String.class)
            .schedule("often", "* * * * * *", ZoneOffset.UTC, tick -> "report");

    JsonNode listed =
        await("/schedules", it -> it.at("/schedules/0/last").isTextual()).at("/schedules/0");
    assertThat(listed.get("id").asText()).isEqualTo("often");
    assertThat(listed.get("next").asText()).isGreaterThan(listed.get("last").asText());
    schedule.cancel();
    await("/schedules", it -> it.get("schedules").isEmpty());
  }

  @Test
  void scheduleNamesTheJobThatMakesItSkipTicks() throws Exception {
    var schedule =
        CoordinationService.get(node.system())
            .jobQueue("unserved", String.class)
            .scheduleWithoutOverlap("stuck", "* * * * * *", ZoneOffset.UTC, tick -> "report");

    JsonNode listed = await("/schedules", it -> it.at("/schedules/0/waits_for_job").isNumber());
    assertThat(listed.at("/schedules/0/id").asText()).isEqualTo("stuck");
    schedule.cancel();
    await("/schedules", it -> it.get("schedules").isEmpty());
  }
}
