package dev.troupe.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a client sends is carried out or refused, by a node with all roles, and it lives. */
@Tag("cluster")
class AnyRequestTest {

  private static final int REQUESTS_PER_ROUTE = 30;

  private static final String SETTINGS =
      """
      troupe.replicated-log { voters = [node-1], timeout = 10s }
      troupe.registers.timeout = 10s
      troupe.coordination.timeout = 2s
      troupe.paxos { quorum.voters = [node-1], exponential-max-wait-duration = 200ms, timeout = 200ms }
      troupe.store { nodes = [node-1], replication-factor = 1, partitions = 1, timeout = 10s }
      troupe.gossip.contacts = [node-1]
      troupe.orders.owners = [node-1]
      troupe.saga { owners { stock = node-1, payments = node-1, shipping = node-1 }, shards = 1 }
      troupe.accounts.owners { ada = node-1, bob = node-1 }
      troupe.shop.items.anvil { pieces = 1000, cents = 4900 }
      troupe.shipping { min-duration = 1ms, max-duration = 2ms }
      """;

  private static final JsonMapper JSON = new JsonMapper();

  @TempDir Path folder;

  @Test
  void anyRequestIsServedOrRejectedAndTheNodeSurvives() throws Exception {
    long seed = Long.getLong("troupe.seed", 1);
    var random = new SplittableRandom(seed);
    try (var cluster = new LocalCluster(folder, SETTINGS)) {
      cluster.start(
          "node-1",
          1,
          "contender, ledger, mailer, registers, coordination, accounts, decrees, store, orders, stock, payments, shipping");
      cluster.await("node-1", "/ready", 200, "\"ready\":true");
      cluster.await("node-1", "/leader", 200, "node-1");
      var operation =
          cluster.send(
              "PUT", "node-1", "/journal/operations/a", "{\"type\":\"compact\"}".getBytes(UTF_8));
      assertThat(operation.orElseThrow().body())
          .as("without tokens")
          .contains("operations are off");
      JsonNode index = JSON.readTree(cluster.get("node-1", "/").body());
      var schemas = new TreeMap<String, JsonNode>();
      for (JsonNode it :
          JSON.readTree(cluster.get("node-1", "/openapi.json").body()).findParents("operationId")) {
        schemas.put(
            it.get("summary").asText(), it.at("/responses/2XX/content/application~1json/schema"));
      }
      var checked = new TreeSet<String>();
      var wrong = new TreeMap<String, String>();
      for (JsonNode line : index.get("paths")) {
        for (int i = 0; i < REQUESTS_PER_ROUTE && cluster.ended().isEmpty(); i++) {
          var request = AnyRequest.of(line.asText(), random);
          var response = cluster.send(request.method(), "node-1", request.path(), request.body());
          int status = response.map(HttpResponse::statusCode).orElse(0);
          JsonNode schema = schemas.get(line.asText());
          if (status / 100 == 2 && !schema.isMissingNode()) {
            assertMatches(line.asText(), JSON.readTree(response.orElseThrow().body()), schema);
            checked.add(line.asText());
          }
          if (status < 200 || status > 499) {
            wrong.putIfAbsent(line.asText(), status + " to " + request);
          }
        }
      }
      assertThat(cluster.ended()).as("seed %d, %s", seed, wrong).isEmpty();
      assertThat(checked).as("routes whose responses match their schemas").hasSizeGreaterThan(40);
      assertThat(wrong).as("seed %d", seed).isEmpty();
      cluster.await("node-1", "/ready", 200, "\"ready\":true");
    }
  }

  private static void assertMatches(String path, JsonNode value, JsonNode schema) {
    if (value.isNull() && schema.path("nullable").asBoolean()) {
      return;
    }
    if (schema.has("type")) {
      String type = value.isIntegralNumber() ? "integer" : value.getNodeType().name();
      assertThat(type).as(path).isEqualToIgnoringCase(schema.get("type").asText());
    }
    schema
        .path("required")
        .forEach(name -> assertThat(value.has(name.asText())).as(path + name).isTrue());
    for (var field : value.properties()) {
      JsonNode inner =
          schema.has("properties")
              ? schema.get("properties").get(field.getKey())
              : schema.path("additionalProperties");
      assertThat(inner).as("the schema of %s %s", path, field.getKey()).isNotNull();
      assertMatches(path + " " + field.getKey(), field.getValue(), inner);
    }
    if (value.isArray()) {
      value.forEach(item -> assertMatches(path, item, schema.path("items")));
    }
  }
}
