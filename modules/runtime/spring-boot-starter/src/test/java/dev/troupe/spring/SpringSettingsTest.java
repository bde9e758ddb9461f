package dev.troupe.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.core.settings.KnownKeys;
import dev.troupe.core.settings.ProductionSettings;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.yaml.snakeyaml.Yaml;

@Tag("slow")
class SpringSettingsTest {

  private Config load(Map<String, Object> variables, Map<String, Object> properties) {
    return load(getClass().getClassLoader(), variables, properties);
  }

  private Config load(Path classPath, Map<String, Object> variables, Map<String, Object> properties)
      throws IOException {
    try (var loader =
        new URLClassLoader(new URL[] {classPath.toUri().toURL()}, getClass().getClassLoader())) {
      return load(loader, variables, properties);
    }
  }

  private static Config load(
      ClassLoader loader, Map<String, Object> variables, Map<String, Object> properties) {
    var environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    environment.getPropertySources().addLast(new MapPropertySource("file", properties));
    return new SpringSettings(environment, loader).load();
  }

  @Test
  void propertiesAndVariablesReachTheSettingsThatAreDerivedFromThem() {
    Config config =
        load(
            Map.of("TROUPE_NODE_NAME", "b", "TROUPE_VOTERS", "a,b,c"),
            Map.of(
                "troupe.node-name", "ignored",
                "troupe.data-directory", "/var/lib/${troupe.node-name}",
                "pekko.cluster.roles[0]", "billing",
                "troupe.saga.concurrency", 7));

    assertThat(config.getString("pekko.remote.artery.canonical.hostname")).isEqualTo("b");
    assertThat(config.getStringList("troupe.cluster-journal.nodes")).containsExactly("a", "b", "c");
    assertThat(config.getString("troupe.journal.folder")).isEqualTo("/var/lib/b/journal");
    assertThat(config.getStringList("pekko.cluster.roles")).containsExactly("billing");
    assertThat(config.getInt("troupe.saga.concurrency")).isEqualTo(7);
    KnownKeys.check(config);
  }

  @Test
  void otherSpellingsOfSpringAreUnderstood() {
    Config config =
        load(
            Map.of(),
            Map.of(
                "troupe.nodeName", "b",
                "pekko.actor.serialization-bindings[com.acme.Message]", "jackson-cbor",
                "pekko.cluster.split-brain-resolver.down-all-when-unstable", false));

    assertThat(config.getString("troupe.node-name")).isEqualTo("b");
    assertThat(config.getString("pekko.actor.serialization-bindings.\"com.acme.Message\""))
        .isEqualTo("jackson-cbor");
    assertThat(config.getString("pekko.cluster.split-brain-resolver.down-all-when-unstable"))
        .isEqualTo("off");
    KnownKeys.check(config);
  }

  /** YAML turns on into true, which Pekko would parse as a duration here. */
  @Test
  void onOfYamlStaysOn() {
    String path = "pekko.cluster.split-brain-resolver.down-all-when-unstable";

    assertThat(load(Map.of(), Map.of(path, true)).getString(path)).isEqualTo("on");
  }

  @Test
  void fileOfPropertiesCountsOnlyAsSpringReadsIt(@TempDir Path classPath) throws IOException {
    Files.writeString(
        classPath.resolve("application.properties"),
        """
        troupe.voters=a,b,c
        #---
        spring.config.activate.on-profile=production
        troupe.data-directory=/var/lib/app
        """);
    try (var loader =
        new URLClassLoader(new URL[] {classPath.toUri().toURL()}, getClass().getClassLoader())) {
      var environment = new StandardEnvironment();
      ConfigDataEnvironmentPostProcessor.applyTo(
          environment, new DefaultResourceLoader(loader), null);

      Config config = new SpringSettings(environment, loader).load();

      assertThat(config.getStringList("troupe.voters")).containsExactly("a", "b", "c");
      assertThat(config.getString("troupe.data-directory")).isEqualTo("data/127.0.0.1");
    }
  }

  @Test
  void emptySectionAndCamelCaseMapAreUnderstood() {
    Config config =
        load(
            Map.of(),
            Map.of(
                "troupe.saga",
                "",
                "pekko.actor.serializationBindings[a.B]",
                "jackson-cbor",
                "pekko.actor.serialization_bindings[a.C]",
                "jackson-json"));

    assertThat(config.getInt("troupe.saga.max-failing")).isPositive();
    assertThat(config.getString("pekko.actor.serialization-bindings.\"a.B\""))
        .isEqualTo("jackson-cbor");
    assertThat(config.hasPath("pekko.actor.serialization-bindings.\"a.C\"")).isTrue();
  }

  @Test
  void variableCountsAlthoughTheFileRefersToAProperty(@TempDir Path classPath) throws IOException {
    Files.writeString(classPath.resolve("application.conf"), "shop.home = ${user.home}");
    var environment = new StandardEnvironment();
    var variable =
        Map.<String, Object>of("PEKKO_COORDINATED_SHUTDOWN_PHASES_TROUPE_DRAIN_TIMEOUT", "100s");
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variable));
    try (var loader =
        new URLClassLoader(new URL[] {classPath.toUri().toURL()}, getClass().getClassLoader())) {
      Config config = new SpringSettings(environment, loader).load();

      assertThat(config.getString("pekko.coordinated-shutdown.phases.troupe-drain.timeout"))
          .isEqualTo("100s");
    }
  }

  @Test
  void variableSetsAPhaseTimeoutThatHasNoDefault() {
    Config config =
        load(Map.of("PEKKO_COORDINATED_SHUTDOWN_PHASES_SERVICE_STOP_TIMEOUT", "PT9S"), Map.of());

    assertThat(config.getDuration("pekko.coordinated-shutdown.phases.service-stop.timeout"))
        .hasSeconds(9);
  }

  @Test
  void classNamesNeedNoBrackets() {
    Config config =
        load(
            Map.of(),
            Map.of(
                "pekko.serialization.jackson.migrations.com.acme.Shop$Order", "com.acme.ToCents",
                "pekko.actor.serializationBindings.com.acme.Message", "jackson-cbor",
                "troupe.codec.unmarked-versions.com.acme.Cart", 2));

    assertThat(config.getObject("pekko.serialization.jackson.migrations").unwrapped())
        .isEqualTo(Map.of("com.acme.Shop$Order", "com.acme.ToCents"));
    assertThat(config.getObject("pekko.actor.serialization-bindings"))
        .containsKey("com.acme.Message");
    assertThat(config.getInt("troupe.codec.unmarked-versions.\"com.acme.Cart\"")).isEqualTo(2);
  }

  @Test
  void durationsAndSizesOfSpringAreConvertedButNamesAreNot() {
    Config config =
        load(
            Map.of(),
            Map.of(
                "troupe.idempotency-ttl", "P7D",
                "troupe.calls.abandon-after", "90S",
                "troupe.resilience.cards.bulkhead.maxWaitDuration", "PT0.5S",
                "pekko.remote.artery.advanced.maximum-frame-size", "512KB",
                "pekko.remote.artery.advanced.maximum-large-frame-size", "4M",
                "troupe.node-name", "P1D",
                "troupe.saga.owners.cards", "P2D"));

    assertThat(config.getDuration("troupe.idempotency-ttl")).hasDays(7);
    assertThat(config.getDuration("troupe.calls.abandon-after")).hasSeconds(90);
    assertThat(config.getDuration("troupe.resilience.cards.bulkhead.max-wait-duration"))
        .hasMillis(500);
    Config artery = config.getConfig("pekko.remote.artery.advanced");
    assertThat(artery.getBytes("maximum-frame-size")).isEqualTo(512 << 10);
    assertThat(artery.getBytes("maximum-large-frame-size")).isEqualTo(4 << 20);
    assertThat(config.getString("troupe.node-name")).isEqualTo("P1D");
    assertThat(config.getString("troupe.saga.owners.cards")).isEqualTo("P2D");
    KnownKeys.check(config);
  }

  @Test
  void listsOfGroupsAndZonesMayBeSeparatedByCommas() {
    for (String path :
        List.of("troupe.replicated-log.groups.stock.voters", "troupe.store.zones.east")) {
      assertThat(load(Map.of(), Map.of(path, "a,b,c")).getStringList(path))
          .containsExactly("a", "b", "c");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"statefulset.yaml", "journal-and-entities.yaml"})
  void manifestSelectsProductionWithoutAnApplicationConf(String file, @TempDir Path folder)
      throws IOException {
    String yaml = Files.readString(Path.of("../../../conf/profiles/kubernetes", file));
    Map<String, Map<String, String>> configMap = new Yaml().load(yaml.split("\n---", -1)[0]);
    String text =
        Objects.requireNonNull(configMap.get("data"))
            .getOrDefault("kubernetes.conf", "")
            .replaceAll("\\$\\{[A-Z_]+}", "app-0"); // the pod's variables
    System.setProperty(
        "config.file", Files.writeString(folder.resolve("kubernetes.conf"), text).toString());
    try {
      Config config = load(Map.of(), Map.of());

      assertThat(config.getBoolean("troupe.production")).isTrue();
      assertThat(config.getString("troupe.node-name")).isEqualTo("app-0");
      assertThat(config.getString("pekko.remote.artery.transport")).isEqualTo("tls-tcp");
      assertThat(config.getBoolean("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook"))
          .isFalse();
    } finally {
      System.clearProperty("config.file");
      ConfigFactory.invalidateCaches();
    }
  }

  @Test
  void unresolvedPlaceholderIsRejected() {
    assertThatThrownBy(() -> load(Map.of(), Map.of("troupe.data-directory", "${DATA_DIR}/troupe")))
        .hasMessageContaining("DATA_DIR");
  }

  @Test
  void misspelledPropertyIsRejected() {
    assertThatThrownBy(() -> KnownKeys.check(load(Map.of(), Map.of("troupe.saga.concurency", 7))))
        .hasMessageContaining("troupe.saga.concurency (Spring's properties)");
  }

  @Test
  void productionNamesAllMissingSettingsAtOnce() {
    Config config = load(Map.of("TROUPE_PRODUCTION", "true"), Map.of());

    assertThatThrownBy(() -> ProductionSettings.check(config))
        .hasMessageContainingAll(
            "troupe.node-name",
            "troupe.voters",
            "troupe.data-directory",
            "backup.folder",
            "admin-token-file",
            "tls.directory")
        .hasMessageNotContaining("dependency");
  }

  @Test
  void propertiesAndVariablesSetTheSettingsOfAPlugin(@TempDir Path classPath) throws IOException {
    Files.writeString(
        classPath.resolve("reference.conf"), "jdbc-journal { url = development, hosts = [a] }");

    Config config =
        load(
            classPath,
            Map.of("JDBC_JOURNAL_URL", "production"),
            Map.of("jdbc-journal.hosts", "b,c", "jdbc-journal.driver.ssl", false));

    assertThat(config.getString("jdbc-journal.url")).isEqualTo("production");
    assertThat(config.getStringList("jdbc-journal.hosts")).containsExactly("b", "c");
    assertThat(config.getString("jdbc-journal.driver.ssl")).isEqualTo("false");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "orders.label = ${troupe.saga.label}"})
  void propertiesOverrideTheApplicationsOwnSettings(String more, @TempDir Path classPath)
      throws IOException {
    Files.writeString(
        classPath.resolve("application.conf"),
        "orders { url = development, hosts = [a] }\n" + more);

    Config config =
        load(
            classPath,
            Map.of(),
            Map.of(
                "orders.url", "production",
                "orders.hosts[0]", "b",
                "orders.other", "${unresolved}",
                "troupe.saga.label", "shop"));

    assertThat(config.getString("orders.url")).isEqualTo("production");
    assertThat(config.getStringList("orders.hosts")).containsExactly("b");
    assertThat(config.hasPath("orders.other")).isFalse();
  }

  @Test
  void unrelatedVariablesAndSpringsPropertiesChangeNoSetting(@TempDir Path classPath)
      throws IOException {
    var paths = List.of("shell", "home", "redis.port", "server.port", "logging.level.root");
    Files.write(
        classPath.resolve("application.conf"), paths.stream().map(it -> it + " = own").toList());

    Config config =
        load(
            classPath,
            Map.of("SHELL", "/bin/sh", "HOME", "/home/ada", "REDIS_PORT", "tcp://redis:6379"),
            Map.of("shell", "other", "server.port", 8080, "logging.level.root", "warn"));

    assertThat(paths).map(config::getString).containsOnly("own");
  }
}
