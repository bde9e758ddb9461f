package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real JVMs, one node each, from the unmodified {@code conf/node.conf}. */
@Tag("cluster")
class NodeMainTest {

  private static final String INVOICE =
      "{\"client\":\"shop\",\"sequence\":1,\"customer\":\"Ada\",\"cents\":1200}";

  @TempDir Path folder;

  private final String host = host();
  private final String url = "http://" + host + ":8080";

  /** Returns a loopback address for this test alone, so that its ports are free. */
  private static String host() {
    var random = new SplittableRandom(System.nanoTime());
    return "127.%d.%d.9".formatted(1 + random.nextInt(254), random.nextInt(255));
  }

  /** The shipped file with addresses and folders of this test. */
  private Path settings(String name, String more) throws IOException {
    String text =
        """
        include required(file("%1$s"))
        troupe.data-directory = "%2$s"
            troupe.node { trace = "%2$s/trace.jsonl", http.host = "%3$s" }
        troupe.invoicing.batch-delay = 100ms
        pekko.remote.artery.canonical.hostname = "%3$s"
        pekko.cluster.seed-nodes = ["pekko://troupe@%3$s:25520"]
        %4$s
        """
            .formatted(
                Path.of("../../../conf/node.conf").toAbsolutePath().normalize(),
                folder.resolve("data"),
                host,
                more);
    return Files.writeString(folder.resolve(name), text);
  }

  private NodeProcess start(String name, String more) throws IOException {
    return NodeProcess.start(folder, List.of(), settings(name, more).toString());
  }

  /** Asserts that the node exited with 2, and that its error message contains all these words. */
  private static void assertRefused(NodeProcess node, String... words) throws Exception {
    assertExits(2, node, words);
  }

  private static void assertExits(int code, NodeProcess node, String... words) throws Exception {
    try (node) {
      assertThat(node.exitCode()).as(node.errors()).isEqualTo(code);
      assertThat(node.errors()).startsWith("troupe: ").contains(words);
      assertThat(node.errors().lines()).hasSize(1);
      assertThat(node.output()).doesNotContain("\tat ").doesNotContain("JOINING");
    }
  }

  @Test
  void missingArgumentIsExplained() throws Exception {
    assertRefused(NodeProcess.start(folder, List.of()), "one argument", "configuration file");
    String missing = folder.resolve("missing.conf").toString();
    assertRefused(NodeProcess.start(folder, List.of(), missing), missing, "name an existing");
  }

  @Test
  void unknownKeyIsNamedWithItsFileAndLine() throws Exception {
    assertRefused(
        start("bad.conf", "troupe.node.colour = red"),
        "troupe.node.colour",
        "bad.conf: 7",
        "the keys under troupe.node are");
  }

  @Test
  void dataFolderThatCannotBeWrittenIsReported() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));
    String data = file.resolve("data").toString();
    assertRefused(
        start("n.conf", "troupe.data-directory = \"" + data + "\""),
        "troupe.data-directory = " + data,
        "name a writable folder");
  }

  @Test
  void portInUseIsReported() throws Exception {
    try (var http = new ServerSocket(8080, 1, InetAddress.getByName(host))) {
      assertThat(http.isBound()).isTrue();
      assertExits(1, start("n.conf", ""), "troupe.node.http", host + ":8080", "choose another");
    }
    try (var artery = new ServerSocket(25520, 1, InetAddress.getByName(host))) {
      assertThat(artery.isBound()).isTrue();
      assertExits(1, start("n.conf", ""), "artery.canonical", host + ":25520", "choose another");
    }
  }

  @Test
  void invalidJournalSettingIsReported() throws Exception {
    assertRefused(
        start("n.conf", "troupe.journal.fsync = sometimes"), "troupe.journal.fsync", "always");
  }

  @Test
  void unusableKeyStoreIsReportedBeforeJoining() throws Exception {
    String missing = folder.resolve("missing.p12").toString();
    assertRefused(
        start(
            "n.conf",
            """
            pekko.remote.artery.transport = tls-tcp
            pekko.remote.artery.ssl.config-ssl-engine.key-store = "%s"
            """
                .formatted(missing)),
        "ssl.config-ssl-engine.key-store",
        missing,
        "name a PKCS #12 store");
  }

  @Test
  void stoppedNodeLeavesAndRestartsOnItsData() throws Exception {
    try (var node = start("n.conf", "")) {
      node.await(url + "/ready", "\"ready\":true");
      assertThat(node.post(url + "/invoices", INVOICE).statusCode()).isEqualTo(202);
      node.await(url + "/invoices/shop/1", "\"booked\"");

      // A second node on the same data, with its own addresses.
      String other = "127.0.0.1".equals(host) ? "127.0.0.2" : host.replaceAll("9$", "10");
      assertExits(
          1,
          start(
              "other.conf",
              """
              troupe.node.http.host = "%1$s"
              pekko.remote.artery.canonical.hostname = "%1$s"
              """
                  .formatted(other)),
          "troupe.data-directory = " + folder.resolve("data"),
          "locked",
          "Stop the lock holder first");

      node.terminate();
      assertThat(node.exitCode()).isZero();
      assertThat(node.output()).contains("Exiting completed").doesNotContain("ERROR");
      assertThat(node.output().lines().filter(line -> line.contains("WARN")))
          .singleElement()
          .asString()
          .contains("runs as the single node");
      assertThat(node.errors()).isEmpty();
    }
    try (var again = start("n.conf", "")) {
      again.await(url + "/invoices/shop/1", "\"booked\"");
      again.await(url + "/leader", "\"generation\":2");
    }
  }

  /** Not 2, because the next start may succeed. */
  @Test
  void nodePausedDuringStartupExitsWithARestartableCode() throws Exception {
    try (var node = start("n.conf", "pekko.remote.artery.bind.bind-timeout = 1ms")) {
      assertThat(node.exitCode()).as(node.errors()).isEqualTo(1);
      assertThat(node.errors()).startsWith("troupe: the node could not start: ");
      assertThat(node.errors()).contains("timed out");
    }
  }

  /** As for a downed node, Pekko exits the JVM from within its shutdown. */
  @Test
  void downedNodeExitsWithItsCode() throws Exception {
    String nobody = host.replaceAll("9$", "99");
    String settings =
        """
        pekko.cluster.seed-nodes = ["pekko://troupe@%s:25520"]
        pekko.cluster.shutdown-after-unsuccessful-join-seed-nodes = 10s
        """
            .formatted(nobody);
    try (var node = start("n.conf", settings)) {
      assertThat(node.exitCode()).as(node.output()).isEqualTo(255);
      assertThat(node.output()).contains("The API is at");
    }
  }

  @Test
  void ordersSurviveNewShardsAndOwnersUnlessFormerOwnersAreOmitted() throws Exception {
    String shop =
        """
        troupe.node.roles = [orders, stock, payments, shipping]
        troupe.orders.owners = [node-1]
        troupe.saga.owners { stock = node-1, payments = node-1, shipping = node-1 }
        troupe.shop.items.anvil { pieces = 10, cents = 4900 }
        troupe.shipping { min-duration = 1m, max-duration = 1m }
        """;
    String order =
        """
        {"client":"a","sequence":1,"item":"anvil","count":1,"card":"c","address":"1 Main Street"}""";
    try (var node = start("n.conf", shop)) {
      node.await(url + "/ready", "\"ready\":true");
      node.await(url + "/stock", "\"left\":10");
      assertThat(node.post(url + "/orders", order).statusCode()).isEqualTo(202);
      node.kill();
    }
    String changed = shop + "troupe { saga.shards = 7, orders.owners = [node-1, node-2] }\n";
    String remedy = "troupe.orders.former-owners = [[node-1]]";
    try (var other = start("other.conf", changed)) {
      assertThat(other.exitCode()).as(other.errors()).isEqualTo(2);
      assertThat(other.errors())
          .startsWith("troupe: troupe.orders.owners = [node-1, node-2]")
          .contains(remedy);
      assertThat(other.errors().lines()).hasSize(1);
    }
    try (var again = start("n.conf", changed + remedy + "\n")) {
      again.await(url + "/orders/a/1", "\"state\":\"running\"");
    }
  }

  @Test
  void ringThatDiffersFromTheStoredOneIsReported() throws Exception {
    String one =
        "troupe.node.roles = [store], troupe.store { nodes = [node-1], replication-factor = 1 }\n";
    try (var node = start("n.conf", one)) {
      node.await(url + "/ready", "\"ready\":true");
      int status = 0;
      for (int tries = 0; tries < 10 && status != 200; tries++) {
        status =
            node.put(url + "/store/cart", "{\"value\":\"milk\",\"context\":\"\"}").statusCode();
      }
      assertThat(status).as(node.output()).isEqualTo(200);
      node.kill();
    }
    try (var other = start("other.conf", one + "troupe.store.nodes = [node-1, node-2]\n")) {
      assertThat(other.exitCode()).as(other.errors()).isEqualTo(2);
      assertThat(other.errors())
          .startsWith("troupe: troupe.store gives node-1 a ring of nodes = [node-1, node-2]")
          .contains("stored for a ring of nodes = [node-1]");
      assertThat(other.errors().lines()).hasSize(1);
    }
  }

  @Test
  void nodeWithTooSmallAHeapWarnsAndExitsNonZeroWhenItIsFull() throws Exception {
    String limits =
        "troupe.node.roles = [coordination], troupe.coordination.max-bytes = 1000000000";
    try (var node =
        NodeProcess.start(folder, List.of("-Xmx64m"), settings("n.conf", limits).toString())) {
      node.await(url + "/leases", "total");
      assertThat(node.output()).contains("too small for troupe.coordination.max-bytes");
      String job = "{\"payload\":\"%s\"}".formatted("x".repeat(120_000));
      try {
        for (int i = 0; i < 1_000 && node.post(url + "/jobs/large", job).statusCode() == 200; i++) {
          // Each job adds to the heap.
        }
      } catch (IOException exited) {
        // As expected.
      }
      assertThat(node.exitCode()).as(node.errors()).isIn(1, 3);
    }
  }

  @Test
  void nodeExitsWithItsLauncher() throws Exception {
    var flags = List.of("-Dtroupe.exit-on-stdin-end=true");
    try (var node = NodeProcess.start(folder, flags, settings("n.conf", "").toString())) {
      node.await(url + "/health", "up");
      node.endStandardInput();
      assertThat(node.exitCode()).isEqualTo(1);
      assertThat(node.errors()).contains("standard input was closed");
    }
  }

  @Test
  void corruptDataIsReportedAndLeftUnchanged() throws Exception {
    try (var node = start("n.conf", "")) {
      node.await(url + "/leader", "\"generation\":1");
      assertThat(node.post(url + "/invoices", INVOICE).statusCode()).isEqualTo(202);
      node.await(url + "/invoices/shop/1", "\"booked\"");
      node.kill();
    }
    Path segment = onlySegment();
    byte[] bytes = Files.readAllBytes(segment);
    // In the payload of the first record: 32 bytes of file header, 36 of the batch's, 8 of its own.
    bytes[80] ^= 1;
    Files.write(segment, bytes);
    assertRefused(
        start("n.conf", ""),
        segment.getFileName().toString(),
        segment.getParent().toString(),
        "corrupt at position 68",
        "Restore the file");
    assertThat(segment).hasBinaryContent(bytes);
  }

  /** All orders move away from this node, and no other node could know that it has some. */
  @Test
  void shopWithChangedOwnersIsRejected() throws Exception {
    String services =
        "troupe.saga.owners { stock = node-1, payments = node-1, shipping = node-1 }\n";
    try (var node =
        start(
            "n.conf",
            services + "troupe { node.roles = [orders, stock], orders.owners = [node-1] }")) {
      node.await(url + "/ready", "\"ready\":true");
      node.kill();
    }
    try (var other =
        start(
            "other.conf", services + "troupe { node.roles = [stock], orders.owners = [node-2] }")) {
      assertThat(other.exitCode()).as(other.errors()).isEqualTo(2);
      assertThat(other.errors())
          .startsWith("troupe: troupe.orders.owners = [node-2]")
          .contains("stored with troupe.orders.owners = [node-1]", "set the owners back");
      assertThat(other.errors().lines()).hasSize(1);
    }
    assertRefused(
        start("stranger.conf", "troupe.node-name = node-2"),
        "troupe.node-name",
        "has the data of node-1",
        "use a separate folder");
  }

  private Path onlySegment() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("data/journal"))) {
      List<Path> segments = files.filter(file -> file.toString().endsWith(".log")).toList();
      assertThat(segments).hasSize(1);
      return segments.get(0);
    }
  }
}
