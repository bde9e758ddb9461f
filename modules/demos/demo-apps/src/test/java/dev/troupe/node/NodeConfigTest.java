package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.membership.live.PekkoPhiDetector;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {

  private static final String GOOD =
      """
      troupe.node { id = node-1, roles = [contender, ledger], data = "/nonexistent/data" }
      troupe.replicated-log.voters = [node-1, node-2, node-3]
      """;

  @TempDir Path folder;

  private static Node start(String settings) {
    return Node.start(
        NodeConfig.over(
            ConfigFactory.parseString(settings).withFallback(ConfigFactory.parseString(GOOD))),
        Roles.standard(),
        (protocol, cause) -> {});
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "troupe.node.nodeid = x | troupe.node.nodeid",
        "trupe.node.id = x | trupe",
        "troupe.node.id = \"a b\" | troupe.node.id",
        "troupe.node.roles = [king] | troupe.node.roles",
        "troupe.node.roles = [] | troupe.node.roles",
        "troupe.node.http.port = 70000 | troupe.node.http.port",
        "troupe.node.http.port = many | troupe.node.http.port",
        "troupe.node.data = \"\" | troupe.data-directory",
        "troupe.node.roles = [contender] | add ledger",
        "troupe.node.roles = [ledger], troupe.replicated-log.voters = [] | troupe.replicated-log.voters",
        "troupe.replicated-log.lease = 5s | troupe.replicated-log.lease",
        "troupe.heartbeat.nodes = [node-2, node-3] | troupe.heartbeat.nodes",
        "troupe.heartbeat.nodes = [node-1] | troupe.heartbeat.nodes",
        "troupe.heartbeat.nodes = [node-1, node-2], troupe.heartbeat.profile = slow | troupe.heartbeat.profile",
        "troupe.invoicing.batch-size = 101 | troupe.invoicing.batch-size",
        "troupe.invoicing.pace = 0 | troupe.invoicing.pace",
        "troupe.registers.timeout = 19s | troupe.registers.timeout",
        "troupe.store.timeout = 19s | troupe.store.timeout",
        "troupe.paxos.timeout = 19s | troupe.paxos.timeout",
        "troupe.replicated-log.timeout = 19s | troupe.replicated-log.timeout",
        "troupe.replicated-log.groups.ledger.timeout = 19s | groups.ledger.timeout",
        "pekko.http.server.request-timeout = 6s, troupe.replicated-log.timeout = 1s | 16000 ms or more",
        "pekko.http.server.request-timeout = infinite | pekko.http.server.request-timeout",
        "troupe.shop.itmes.anvil.pieces = 1 | troupe.shop.itmes",
        "troupe.shop.items.anvil.peices = 1 | troupe.shop.items.anvil.pieces",
        "troupe.orders.owners = [node-1, node-1] | troupe.orders.owners",
        "troupe.node.roles = [orders] | troupe.orders.owners",
        "troupe.node.roles = [shop] | pekko.persistence.journal.plugin",
        "troupe.node.roles = [shop], pekko.persistence.journal.plugin = x, troupe.orders.choreographed = true | troupe.orders.choreographed",
        "troupe.node.roles = [stock], troupe.saga.owners.stock = node-2 | troupe.saga.owners.stock"
      })
  void invalidSettingPreventsTheStartAndNamesItsKey(String setting, String key) {
    assertThatThrownBy(() -> start(setting))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining(key);
  }

  @Test
  void dataFolderThatCannotBeWrittenIsReported() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    assertThatThrownBy(() -> start("troupe.node.data = \"" + file.resolve("data") + "\""))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.data-directory")
        .hasMessageContaining(file.toString());
  }

  @Test
  void journalWithoutFsyncIsRejected() {
    var data = "troupe.node.data = \"" + folder.resolve("data") + "\"\n";
    assertThatThrownBy(() -> start(data + "troupe.journal.fsync = interval"))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("troupe.journal.fsync");
  }

  @Test
  void fileThatIsMissingOrBrokenIsNamedWithItsLine() throws IOException {
    assertThatThrownBy(() -> NodeConfig.load(folder.resolve("none.conf")))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("none.conf");
    Path broken = Files.writeString(folder.resolve("broken.conf"), "a = 1\nb = [1,\n");
    assertThatThrownBy(() -> NodeConfig.load(broken))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("broken.conf");
  }

  /** Each is documented in a {@code reference.conf}, but has no default. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "troupe.replicated-log.quorum { kind = flexible, second = 2 }",
        "troupe.paxos.quorum { kind = flexible, voters = [n1, n2, n3], first = 2, second = 2 }",
        "troupe.heartbeat.profiles.mine.interval = 1s",
        "troupe.journal.circuit-breaker.max-failures = 3",
        "troupe.journal.event-adapter-bindings { \"com.example.Paid\" = cents }"
      })
  void keysOfTheReferenceAreNotUnknown(String setting) {
    NodeConfig.over(ConfigFactory.parseString(setting));
  }

  /** Otherwise a node would start empty, on a folder with a slightly different name. */
  @Test
  void nonUtf8FileIsRejectedByNameEvenIfIncluded() throws IOException {
    String text = "troupe.node.data = Träger-Daten\n";
    Path utf8 = Files.writeString(folder.resolve("utf8.conf"), "\ufeff" + text);
    assertThat(NodeConfig.load(utf8).getString("troupe.node.data")).isEqualTo("Träger-Daten");
    Path ansi = folder.resolve("ansi.conf");
    Files.write(ansi, text.getBytes(Charset.forName("windows-1252")));
    Path utf16 = folder.resolve("utf16.conf");
    Files.write(utf16, ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE));
    Path including = Files.writeString(folder.resolve("all.conf"), "include \"ansi.conf\"\n");
    assertRefused(ansi, "ansi.conf", "line 1", "'ä'", "Windows-1252", "Save it as UTF-8");
    assertRefused(utf16, "utf16.conf", "it is UTF-16");
    assertRefused(including, "ansi.conf", "Windows-1252");
    Path mac = Files.writeString(folder.resolve("mac.conf"), "# mine\r" + text);
    assertRefused(mac, "mac.conf", "line 1 ends", "line feeds");
  }

  private static void assertRefused(Path file, String... words) {
    assertThatThrownBy(() -> NodeConfig.load(file))
        .isInstanceOf(SettingsException.class)
        .hasMessageContainingAll(words);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "troupe { node-name = b, data-directory = /data/${troupe.node-name}, voters = [a, b] }",
        "troupe { node { id = b, data = /data/${troupe.node.id} }, replicated-log.voters = [a, b] }",
        "troupe { node { id = b, data = /data/b }, voters = [a], replicated-log.voters += b }",
        "troupe { node-name = b, node.data = /data/${troupe.node.id}, voters = [a, b] }"
      })
  void currentAndFormerIdentityOverrideAProfile(String identity) throws IOException {
    Files.copy(Path.of("../../../conf/profiles/hosts.conf"), folder.resolve("hosts.conf"));
    var config =
        NodeConfig.load(
            Files.writeString(folder.resolve("own.conf"), "include \"hosts.conf\"\n" + identity));

    assertThat(config.getString("troupe.node-name")).isEqualTo("b");
    assertThat(config.getString("troupe.cluster-journal.node")).isEqualTo("b");
    assertThat(config.getString("troupe.data-directory")).isEqualTo("/data/b");
    assertThat(config.getStringList("troupe.replicated-log.voters")).containsExactly("a", "b");
    assertThat(config.getStringList("troupe.voters")).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({
    "troupe.node.id, troupe.node-name",
    "troupe.node.data, troupe.data-directory",
    "troupe.data-directory, troupe.data-directory"
  })
  void propertySuppliesTheIdentityThatTheFileOmits(String property, String key) {
    var properties = ConfigFactory.parseString(property + " = given");
    var file = ConfigFactory.parseString(property + " = own");

    assertThat(NodeConfig.over(ConfigFactory.empty(), properties).getString(key))
        .isEqualTo("given");
    assertThat(NodeConfig.over(file, properties).getString(key)).isEqualTo("own");
  }

  @Test
  void namesAreHostnamesWithoutSeedNodes() {
    var config =
        NodeConfig.over(
            ConfigFactory.parseString(
                "troupe { node-name = b, voters = [a, b], data-directory = d, node.roles = [member] }"));

    assertThat(Addresses.contacts(NodeSettings.from(config, Roles.standard()), config))
        .containsExactly("pekko://troupe@a:25520", "pekko://troupe@b:25520");
  }

  @Test
  void shippedExamplesLoad() {
    Path conf = Path.of("../../../conf");
    assertThat(NodeConfig.load(conf.resolve("node.conf")).getString("troupe.node.id"))
        .isEqualTo("node-1");
    assertThat(
            NodeConfig.load(conf.resolve("profiles/hosts.conf"))
                .getString("pekko.remote.artery.transport"))
        .isEqualTo("tls-tcp");
  }

  @Test
  void productionProfileStartsNoDemoAndHostsProfileKeepsItsRoles() {
    Path profiles = Path.of("../../../conf/profiles");
    var production = NodeConfig.load(profiles.resolve("production.conf"));
    assertThat(production.getStringList("troupe.node.roles")).containsExactly("coordination");
    assertThat(production.getString("pekko.remote.artery.transport")).isEqualTo("tls-tcp");
    assertThat(NodeConfig.load(profiles.resolve("hosts.conf")).getStringList("troupe.node.roles"))
        .containsExactly("contender", "ledger");
  }

  /**
   * The launcher's short timeouts would down a working majority when a link between hosts flaps.
   */
  @ParameterizedTest
  @ValueSource(strings = {"node.conf", "profiles/hosts.conf"})
  void serviceUsesPekkosTimeoutsAndIgnoresHarmlessQuarantine(String file) {
    Config node = NodeConfig.load(Path.of("../../../conf").resolve(file));
    Config pekko = ConfigFactory.defaultReference();
    for (String key :
        List.of(
            "split-brain-resolver.stable-after",
            "split-brain-resolver.down-all-when-unstable",
            "failure-detector.heartbeat-interval",
            "failure-detector.acceptable-heartbeat-pause",
            "failure-detector.expected-response-after",
            "unreachable-nodes-reaper-interval",
            "gossip-interval",
            "seed-node-timeout")) {
      String path = "pekko.cluster." + key;
      assertThat(node.getValue(path).unwrapped())
          .as(path)
          .isEqualTo(pekko.getValue(path).unwrapped());
    }
    String harmless = "pekko.remote.artery.propagate-harmless-quarantine-events";
    assertThat(pekko.getBoolean(harmless)).isTrue(); // else the key has changed
    assertThat(node.getBoolean(harmless)).isFalse();
  }

  @Test
  void clusterMembershipIsDecidedByOurDetector() {
    var keys = NodeConfig.over(ConfigFactory.parseString(GOOD)).getConfig("pekko.cluster");
    assertThat(keys.getString("failure-detector.implementation-class"))
        .isEqualTo(PekkoPhiDetector.class.getName());
    new PekkoPhiDetector(
        keys.getConfig("failure-detector"), null); // throws if a setting is invalid
  }
}
