package dev.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.troupe.transactions.Transactions;
import dev.troupe.transactions.typedsaga.SagaFlow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Calls the routes and checks of a real journal of one node. */
@Tag("slow")
@Timeout(90)
class JournalRoutesTest {

  private static final String JOURNAL = "/troupe/journal";
  private static final String OPERATION = JOURNAL + "/operations/a";
  private static final String COMPACT = "{\"type\":\"compact\"}";
  private static final String ONE_NODE =
      "troupe.cluster-journal { nodes = [n1], node = n1, replication-factor = 1 }\n";

  @TempDir Path folder;

  private ManagedNode start(String settings) throws Exception {
    return new ManagedNode(folder, ManagedNode.freePort(), settings);
  }

  @Test
  void nodeWithoutAQuorumIsAliveButNotReadyAndReportsWhy() throws Exception {
    try (var node = start("troupe.cluster-journal { nodes = [n1, n2, n3], node = n1 }")) {
      assertThat(node.get("/alive")).startsWith("200");
      assertThat(node.await("/ready", "did not commit a write")).startsWith("500");
      assertThat(node.get(JOURNAL)).startsWith("200").contains("\"tolerated_failures\":-1", "n2");
      assertThat(node.send("PUT", OPERATION, COMPACT))
          .startsWith("403")
          .contains("admin-token-file");
    }
  }

  @Test
  void applicationWithoutTheJournalIsReady() throws Exception {
    try (var node = start("troupe.management.application-data = on")) {
      assertThat(node.get("/troupe/sagas")).startsWith("404").contains("has started no sagas");
      assertThat(node.get("/ready")).startsWith("200");
      assertThat(node.get(JOURNAL)).startsWith("404").contains("does not use the cluster journal");
    }
  }

  @Test
  void loopbackServerRunsValidOperationsOnly() throws Exception {
    try (var node = start(ONE_NODE + "pekko.management.http.route-providers-read-only = off")) {
      node.await("/ready", "200 ");
      for (String body :
          List.of(
              "",
              "null",
              "{}",
              "{'type':'erase'}",
              "{'type':'compact','now':true}",
              "{'type':'backup','file':null}",
              "{'type':'resize','nodes':[null],'replication_factor':1}",
              "{'type':'force-new-cluster','lost_nodes':['n2']}",
              "{'type':'force-new-cluster','lost_nodes':['n2'],'dry_run':''}",
              "{'type':'force-new-cluster','lost_nodes':['n2'],'dry_run':null}")) {
        assertThat(node.send("PUT", OPERATION, body.replace('\'', '"'))).as(body).startsWith("400");
      }
      assertThat(node.get(OPERATION)).startsWith("404");
      assertThat(node.send("PUT", OPERATION, COMPACT)).startsWith("202");
      assertThat(node.await(OPERATION, "done"))
          .isEqualTo("200 {\"id\":\"a\",\"request\":{\"type\":\"compact\"},\"state\":\"done\"}");
      assertThat(node.send("PUT", OPERATION, "{\"type\":\"backup\",\"file\":\"/a\"}"))
          .startsWith("409");
    }
  }

  @Test
  void tokensProtectTheRoutesButNotTheChecks() throws Exception {
    Files.writeString(folder.resolve("read"), "read-0123456789abcdef");
    Files.writeString(folder.resolve("admin"), "admin-0123456789abcdef");
    String[] reader = {"Authorization", "Bearer read-0123456789abcdef"};
    String[] admin = {"Authorization", "Bearer admin-0123456789abcdef"};
    String tokens =
        """
        troupe.management { read-token-file = "%1$s/read", admin-token-file = "%1$s/admin" }
        pekko.management.http.route-providers-read-only = off
        """;
    try (var node = start(ONE_NODE + tokens.formatted(folder))) {
      node.await("/ready", "200 ");
      assertThat(
              List.of(
                  node.get(JOURNAL),
                  node.get(JOURNAL + "/operations"),
                  node.get(OPERATION),
                  node.send("PUT", OPERATION, COMPACT)))
          .allMatch(it -> it.startsWith("401"));
      assertThat(node.get(JOURNAL, reader)).startsWith("200");
      assertThat(node.get(JOURNAL + "?t=1", reader)).startsWith("200");
      assertThat(node.get("/troupe/keys", admin)).startsWith("403").contains("application-data");
      assertThat(node.send("PUT", OPERATION, COMPACT, reader)).startsWith("403");
      assertThat(node.get(JOURNAL + "/operations", reader)).isEqualTo("200 []");
      assertThat(node.send("PUT", OPERATION, COMPACT, admin)).startsWith("202");
      node.await(OPERATION, "done", reader);
    }
  }

  @Test
  void sagaQueryWithoutAQuorumSaysThatNothingWasDone() throws Exception {
    String settings =
        """
        troupe { node-name = n1, management.application-data = on }
        troupe.cluster-journal { nodes = [n1, n2, n3], node = n1 }
        pekko.persistence.journal.plugin = troupe.cluster-journal
        pekko.persistence.snapshot-store.plugin = troupe.cluster-snapshot-store
        """;
    try (var node = start(settings)) {
      var flow = new SagaFlow<>("order", 1, String.class);
      flow.step("charge", it -> {}).asPivot();
      Transactions.get(node.system()).sagas(flow);

      assertThat(List.of(node.get("/troupe/sagas"), node.get("/troupe/sagas/order:a/1")))
          .allSatisfy(it -> assertThat(it).startsWith("503").contains("nothing was done"));
    }
  }

  @Test
  void failingProbesLogTheirReasonOnce() throws Exception {
    var log = new ListAppender<ILoggingEvent>();
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    log.start();
    root.addAppender(log);
    String settings =
        """
        troupe.cluster-journal { nodes = [n1, n2, n3], node = n1 }
        pekko.loggers = ["dev.troupe.core.live.transport.ArteryLogger"]
        pekko.use-slf4j = off
        """;
    try (var node = start(settings)) {
      for (int i = 0; i < 3; i++) {
        node.await("/ready", "did not commit a write");
      }
    } finally {
      root.detachAppender(log);
    }

    assertThat(log.list)
        .filteredOn(it -> it.getLevel().isGreaterOrEqual(Level.INFO))
        .map(ILoggingEvent::getFormattedMessage)
        .filteredOn(it -> it.contains("did not commit a write"))
        .singleElement()
        .asString()
        .startsWith("Readiness check");
  }
}
