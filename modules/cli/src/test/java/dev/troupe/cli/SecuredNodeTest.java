package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cli.remote.Credentials;
import dev.troupe.node.Certificates;
import dev.troupe.node.Node;
import dev.troupe.node.NodeConfig;
import dev.troupe.node.Roles;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs commands against a real node that requires TLS and tokens. */
@Tag("slow")
@Timeout(120)
class SecuredNodeTest {

  @TempDir static Path folder;

  private static Node node;
  private static String authority;

  @BeforeAll
  static void start() throws Exception {
    var certificates = new Certificates(folder.resolve("keys"));
    authority = certificates.authorityPem().toString();
    Path keyStore = certificates.keyStore("node-1", "127.0.0.1");
    for (String role : List.of("read", "write", "admin")) {
      Files.writeString(folder.resolve(role), token(role) + "\n");
    }
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    String settings =
        """
        troupe.node { id = node-1, roles = [coordination], data = "%1$s/data" }
        troupe.node.http {
          port = 0
          read-token-file = "%1$s/read"
          write-token-file = "%1$s/write"
          admin-token-file = "%1$s/admin"
          key-store = "%2$s"
          key-store-password = %3$s
        }
        troupe.replicated-log.voters = [node-1]
        pekko.remote.artery.canonical.port = %4$d
        pekko.cluster.seed-nodes = ["pekko://troupe@127.0.0.1:%4$d"]
        pekko.coordinated-shutdown.exit-jvm = off
        """
            .formatted(folder, keyStore, Certificates.PASSWORD, port);
    var config = NodeConfig.over(ConfigFactory.parseString(settings));
    node = Node.start(config, Roles.standard(), (protocol, cause) -> {});
    var anonymous = CommandLine.populateCommand(new Credentials(), "--ca-file", authority);
    var client = anonymous.client(null, "--node", URI.create(node.url()));
    while (!client.get("/ready").isOk()) {
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  @AfterAll
  static void stop() throws Exception {
    node.system().terminate();
    node.system().getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  private static String token(String role) {
    return role + "-0123456789abcdef";
  }

  /** Returns the exit code and the output. */
  private static String troupe(String line, String... more) {
    var args = new ArrayList<>(List.of(line.replace("URL", node.url()).split(" ")));
    args.addAll(List.of(more));
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    int code =
        Troupe.execute(Troupe.commandLine().setOut(out).setErr(out), args.toArray(String[]::new));
    assertThat(text.toString()).doesNotContain("0123456789abcdef");
    return code + " " + text;
  }

  private static String as(String role, String line) {
    return troupe(line, "--ca-file", authority, "--token-file", folder.resolve(role).toString());
  }

  @Test
  void eachCommandNeedsItsRole() {
    assertThat(troupe("lock show door --node URL", "--ca-file", authority))
        .startsWith("1 troupe: 401")
        .contains("--token-file");
    assertThat(as("read", "lock show door --node URL")).startsWith("0 no holder");
    assertThat(as("read", "lock acquire --node URL door true")).startsWith("1 troupe: 403");
    assertThat(as("write", "lock acquire --node URL door true")).startsWith("0 ");
    assertThat(as("write", "store repair --node URL")).contains("403", "needs the role admin");
    assertThat(as("admin", "store repair --node URL")).contains("node-1 stores no keys");
    assertThat(as("write", "group force-new-cluster coordination --gone a --survivors URL --yes"))
        .contains("The newest log is node-1's", "needs the role admin");
  }

  @Test
  void forceNewClusterReachesTheGroupOfANode() {
    String line = "force-new-cluster --group coordination --gone a --survivors URL";
    assertThat(as("read", line))
        .startsWith("0 The newest log is node-1's")
        .contains("Nothing was done");
    assertThat(as("write", line + " --yes")).startsWith("1").contains("needs the role admin");
    assertThat(as("admin", line.replace("--group coordination ", "")))
        .startsWith("2")
        .contains("name a group");
  }

  @Test
  void connectionErrorsNameTheRemedy() {
    assertThat(troupe("lock show door --node URL")).startsWith("2 ").contains("--ca-file");
    assertThat(as("read", "lock show door --node " + node.url().replace("https", "http")))
        .startsWith("2 ")
        .contains("use https");
    assertThat(troupe("lock show door --node URL", "--ca-file", folder.resolve("read").toString()))
        .startsWith("2 ")
        .contains("name a PEM file");
  }

  @Test
  void nodeServesItsOpenApiDocument() {
    var reader =
        CommandLine.populateCommand(
            new Credentials(), "--ca-file", authority, "--token-file", folder + "/read");
    var served = reader.client(null, "--node", URI.create(node.url())).get("/openapi.json");
    assertThat(troupe("endpoints --openapi").strip())
        .isEqualTo("0 " + served.body().toPrettyString());
  }

  @Test
  void tokenOfTheEnvironmentIsUsedButNotPassedOnToTheLockedCommand() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    var command =
        new ProcessBuilder(
            java,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classes,
            Troupe.class.getName(),
            "lock",
            "acquire",
            "--ttl",
            "60s",
            "gate",
            "env");
    command.environment().clear();
    command.environment().put("PATH", System.getenv("PATH"));
    command.environment().put("TROUPE_NODE", node.url());
    command.environment().put("TROUPE_CA_FILE", authority);
    command.environment().put("TROUPE_API_TOKEN", token("write"));
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes());
    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).contains("TROUPE_TOKEN=").doesNotContain(token("write"));
  }
}
