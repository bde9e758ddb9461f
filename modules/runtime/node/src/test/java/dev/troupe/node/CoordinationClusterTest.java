package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.coordination.pekko.TroupeLease;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.HashCodeMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Coordination on three nodes, in one JVM but over real sockets and disks: asked by users, and by
 * Pekko.
 */
@Tag("cluster")
class CoordinationClusterTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String SETTINGS =
      """
      # Three nodes and a test on two cores: nobody is to be deposed for being slow.
      troupe.replicated-log { min-election-timeout = 2s, max-election-timeout = 4s, lease = 1800ms }
      pekko.cluster.singleton { use-lease = troupe.lease, lease-retry-interval = 200ms }
      pekko.cluster.sharding { use-lease = troupe.lease, lease-retry-interval = 200ms }
      """;

  private static final String SINGLETON =
      "/locks/pekko%2Ftroupe-singleton-pekko:%2F%2Ftroupe%2Fsystem%2FsingletonManagerboss";

  @TempDir Path folder;

  private final Map<String, OptionalLong> bosses = new ConcurrentSkipListMap<>();

  @Test
  void coordinationServesHttpClientsAndPekkoLeases() throws Exception {
    try (var cluster = new LocalCluster(folder, SETTINGS)) {
      var nodes = new ArrayList<Node>();
      for (int number = 1; number <= 3; number++) {
        nodes.add(cluster.start("node-" + number, number, "coordination"));
      }
      for (int number = 1; number <= 3; number++) {
        cluster.await("node-" + number, "/ready", 200, "");
      }
      locks(cluster);
      keys(cluster);
      jobs(cluster);
      shards(cluster, nodes);
      singleton(cluster, nodes);
    }
  }

  private static JsonNode ok(HttpResponse<String> answer) throws Exception {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JSON.readTree(answer.body());
  }

  private static long lease(LocalCluster cluster, String node) throws Exception {
    return ok(cluster.post(node, "/leases", "{\"owner\":\"me\",\"millis\":600000}"))
        .path("lease")
        .asLong();
  }

  private static String claim(long lease) {
    return "{\"lease\":%d,\"note\":\"me\"}".formatted(lease);
  }

  private static void locks(LocalCluster cluster) throws Exception {
    long first = lease(cluster, "node-1");
    long second = lease(cluster, "node-2");
    long token = ok(cluster.put("node-1", "/locks/door", claim(first))).path("token").asLong();
    assertThat(cluster.put("node-2", "/locks/door", claim(second)).statusCode()).isEqualTo(409);
    assertThat(cluster.delete("node-3", "/locks/door?lease=" + second).statusCode()).isEqualTo(200);
    assertThat(ok(cluster.get("node-3", "/locks/door")).at("/holders/0/lease").asLong())
        .as("who releases a lock that is another's releases nothing")
        .isEqualTo(first);
    ok(cluster.delete("node-3", "/leases/" + first));
    assertThat(
            ok(cluster.put("node-2", "/locks/door?wait=5s", claim(second))).path("token").asLong())
        .isGreaterThan(token);
    assertThat(cluster.put("node-1", "/locks/door", claim(first)).body()).contains("lease");
    assertThat(cluster.put("node-1", "/locks/door?wait=1h", claim(second)).statusCode())
        .isEqualTo(400);
  }

  private static void keys(LocalCluster cluster) throws Exception {
    String write =
        """
        {"lease":0,"when":[{"key":"a","version":0}],"then":[{"key":"a","value":"1"},{"key":"b","value":"2"}]}""";
    long revision = ok(cluster.post("node-1", "/keys", write)).path("revision").asLong();
    assertThat(cluster.post("node-2", "/keys", write).statusCode()).isEqualTo(409);
    JsonNode changes = ok(cluster.get("node-3", "/changes?after=" + (revision - 1)));
    assertThat(changes.path("events")).hasSize(2);
    assertThat(changes.path("up_to").asLong()).isGreaterThanOrEqualTo(revision);
  }

  private static void jobs(LocalCluster cluster) throws Exception {
    long worker = lease(cluster, "node-3");
    ok(cluster.post("node-1", "/jobs/mails", "{\"payload\":\"Ada\"}"));
    JsonNode taken = ok(cluster.post("node-2", "/jobs/mails/attempts?lease=" + worker, ""));
    assertThat(taken.path("payload").asText()).isEqualTo("Ada");
    assertThat(cluster.post("node-1", "/jobs/mails/attempts?lease=" + worker, "").statusCode())
        .isEqualTo(409);
    String attempt =
        "/attempts/%s?job=%s".formatted(taken.path("token").asText(), taken.path("job").asText());
    ok(cluster.delete("node-1", attempt));
    assertThat(cluster.delete("node-1", attempt).statusCode()).isEqualTo(409);
  }

  /** A shard begins when its node has the lease of it. */
  private static void shards(LocalCluster cluster, List<Node> nodes) throws Exception {
    var key = EntityTypeKey.create(String.class, "counter");
    var told = new CompletableFuture<OptionalLong>();
    for (Node node : nodes) {
      ClusterSharding.get(node.system())
          .init(
              Entity.of(key, entity -> teller(node, told))
                  .withMessageExtractor(new HashCodeMessageExtractor<>(1)));
    }
    ClusterSharding.get(nodes.getLast().system()).entityRefFor(key, "Ada").tell("your token?");
    long token = told.get(30, TimeUnit.SECONDS).orElseThrow();
    JsonNode lock = ok(cluster.get("node-1", "/locks/pekko%2Ftroupe-shard-counter-0"));
    assertThat(lock.at("/holders/0/token").asLong()).isEqualTo(token);
  }

  private static Behavior<String> teller(Node node, CompletableFuture<OptionalLong> told) {
    return Behaviors.receiveMessage(
        question -> {
          told.complete(TroupeLease.ofShard(node.system(), "counter", "0").token());
          return Behaviors.same();
        });
  }

  private static Behavior<Void> boss(Node node, Map<String, OptionalLong> bosses) {
    return Behaviors.setup(
        context -> {
          String name = node.http().getHostString();
          bosses.put(name, TroupeLease.ofSingleton(node.system(), "boss").token());
          return Behaviors.receive(Void.class)
              .onSignal(
                  PostStop.class,
                  stop -> {
                    bosses.remove(name);
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** Somebody else has its lease for a while: until then the singleton runs nowhere. */
  private void singleton(LocalCluster cluster, List<Node> nodes) throws Exception {
    for (Node node : nodes) {
      ClusterSingleton.get(node.system()).init(SingletonActor.of(boss(node, bosses), "boss"));
    }
    await(() -> bosses.size() == 1);
    long first = bosses.values().iterator().next().orElseThrow();
    long lease = lease(cluster, "node-2");
    var turn = Thread.ofVirtual().unstarted(() -> queue(cluster, lease));
    turn.start();
    cluster.await("node-2", SINGLETON, 200, "\"waiting\":1");
    cluster.stop("node-1"); // the oldest, on which it runs
    turn.join();
    assertThat(ok(cluster.get("node-2", SINGLETON)).at("/holders/0/lease").asLong())
        .isEqualTo(lease);
    cluster.awaitWithout("node-2", "/members", cluster.address(1));
    assertThat(bosses).isEmpty();
    ok(cluster.delete("node-2", "/leases/" + lease));
    await(() -> bosses.size() == 1);
    assertThat(bosses.values().iterator().next().orElseThrow()).isGreaterThan(first);
  }

  private static void queue(LocalCluster cluster, long lease) {
    try {
      while (cluster.put("node-2", SINGLETON + "?wait=10s", claim(lease)).statusCode() != 200) {
        // it is the singleton's still
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).isLessThan(end);
      LockSupport.parkNanos(20_000_000);
    }
  }
}
