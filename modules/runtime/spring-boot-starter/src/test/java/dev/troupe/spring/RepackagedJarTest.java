package dev.troupe.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The service as a repackaged jar, on real JVMs with {@code troupe.production}. */
@Tag("cluster")
@Timeout(180)
class RepackagedJarTest {
  /** Two voters cost less than three, and this test stops none while it needs the other. */
  private static final List<String> HOSTS = List.of("127.74.0.1", "127.74.0.2");

  @TempDir private static Path folder;

  private static BillingJar billing;
  private static SSLContext tls;

  private final List<Node> nodes = new ArrayList<>();

  private record Node(Process process, Path log) {
    /** Returns whole lines only, since the node may be in the middle of one. */
    String output() throws IOException {
      String written = new String(Files.readAllBytes(log), UTF_8);
      return written.substring(0, written.lastIndexOf('\n') + 1);
    }

    void enter(String command) throws IOException {
      process.getOutputStream().write((command + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    }

    /** Repeats a command, if there is one, until the output has the text. */
    void await(String command, String text) throws Exception {
      until(
          () -> {
            assertThat(process.isAlive()).as(output()).isTrue();
            if (!command.isEmpty()) {
              enter(command);
            }
            return output().contains(text);
          });
    }
  }

  /** The test's timeout ends the wait. */
  private static void until(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      TimeUnit.MILLISECONDS.sleep(300);
    }
  }

  @BeforeAll
  static void build() throws Exception {
    billing = new BillingJar(folder);
    billing.repackage();
    tls = billing.createSecrets("ip:" + HOSTS.getFirst());
  }

  @AfterEach
  void killAll() throws Exception {
    for (Node node : nodes) {
      node.process().destroyForcibly().waitFor();
      System.out.println(node.output());
    }
  }

  private Node start(String... arguments) throws IOException {
    var command = new ArrayList<>(List.of("-jar", billing.jar().toString()));
    command.addAll(List.of(arguments));
    Path log = Files.createTempFile(folder, "node", ".log");
    nodes.add(new Node(Jdk.startJvm(log, command), log));
    return nodes.getLast();
  }

  private Node startInProduction(String host) throws IOException {
    return start(
        "--troupe.production=true",
        "--troupe.node-name=" + host,
        "--troupe.voters=" + String.join(",", HOSTS),
        "--troupe.cluster-journal.replication-factor=2",
        "--troupe.data-directory=" + folder.resolve(host),
        "--troupe.cluster.tls.directory=" + folder,
        "--troupe.management.admin-token-file=" + folder.resolve("admin.tokens"),
        "--troupe.cluster-journal.backup.folder=" + folder.resolve("backups"));
  }

  /** Starts rounds of sagas, each in a trace of its own. */
  private static void billUntil(Node node, String prefix, Callable<Boolean> condition)
      throws Exception {
    for (int round = 0; !condition.call(); round++) {
      node.enter("bill %s%d-".formatted(prefix, round));
      node.await("", " of %s%d-".formatted(prefix, round));
    }
  }

  private static String get(String path) throws Exception {
    try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
      var request =
          HttpRequest.newBuilder(URI.create("https://" + HOSTS.getFirst() + ":7626" + path))
              .header("Authorization", "Bearer " + BillingJar.TOKEN);
      return client.send(request.build(), BodyHandlers.ofString()).body();
    }
  }

  @Test
  void oneTraceSpansTwoJvmsAndAStopDrainsTheStepsBeforeTheirBeansClose() throws Exception {
    Node first = startInProduction(HOSTS.getFirst());
    Node second = startInProduction(HOSTS.getLast());
    for (Node node : nodes) {
      node.await("", "Started Billing");
      node.await("health", "health UP");
    }
    // The shards move to the second node soon after it has joined.
    billUntil(first, "fast", () -> second.output().contains("charged "));
    var traces = Pattern.compile("(?m)^trace (\\w+)").matcher(first.output()).results().toList();
    var spans = traces.stream().map(it -> "span " + it.group(1)).toList();
    first.await("spans", spans.getFirst() + " request");
    second.await("spans", "saga invoice/charge");
    until(
        () -> {
          first.enter("spans");
          second.enter("spans");
          return (first.output() + second.output()).contains("job receipts\n");
        });
    assertThat((first.output() + second.output()).lines().filter(it -> it.startsWith("span ")))
        .allMatch(it -> spans.stream().anyMatch(it::startsWith));
    assertThat(get("/troupe/metrics")).contains("troupe_leading", "jvm_memory_used_bytes");
    assertThat(get("/troupe/openapi.json")).containsPattern("\"url\" ?: ?\"/troupe\"");

    billUntil(first, "slow", () -> second.output().contains("charging invoice:slow"));
    second.process().toHandle().destroy(); // SIGTERM; Process.destroy also closes its input

    second.process().waitFor();
    assertThat(second.output()).contains("charged invoice:slow").doesNotContain("closed during");
  }

  @Test
  void failedStartEndsTheJvmWithAFailure() throws Exception {
    Node unconfigured = start("--troupe.production=true");
    Node failing = start("--troupe.node-name=127.74.0.3", "--troupe.voters=127.74.0.3", "--fail");

    assertThat(unconfigured.process().waitFor()).isOne();
    assertThat(unconfigured.output()).contains("troupe-production.conf needs:", "troupe.voters:");
    assertThat(failing.process().waitFor()).isOne();
    assertThat(failing.output()).contains("the database is down");
  }
}
