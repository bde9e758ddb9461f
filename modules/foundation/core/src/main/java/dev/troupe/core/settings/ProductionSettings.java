package dev.troupe.core.settings;

import com.typesafe.config.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Names in one error all that {@code troupe-production.conf} needs and does not have. */
@API(status = API.Status.INTERNAL)
public final class ProductionSettings {
  private static final String INCLUDE = "troupe-production.conf";
  private static final String TLS = "troupe.cluster.tls.";

  private final Config config;
  private final List<String> missing = new ArrayList<>();

  private ProductionSettings(Config config) {
    this.config = config;
  }

  /**
   * Unless {@code troupe.production} is on, it only keeps the data out of the root folder.
   *
   * @throws SettingsException with one line for each missing setting
   */
  public static void check(Config config) {
    if (config.getBoolean("troupe.production")) {
      new ProductionSettings(config).check();
    } else if (config.getString("troupe.cluster.last-include").equals(INCLUDE)
        && config.getString("troupe.data-directory").isEmpty()) {
      throw new SettingsException(
          "%s needs troupe.data-directory, also with troupe.production = off. For development, include troupe.conf in its place"
              .formatted(INCLUDE));
    }
  }

  private void check() {
    if (!config.getString("troupe.cluster.last-include").equals(INCLUDE)) {
      throw new SettingsException(
          "troupe.production = on needs the include %s, and troupe.conf must not follow it, because that would undo it"
              .formatted(INCLUDE));
    }
    require("troupe.node-name", "this node's hostname or IP address");
    List<String> voters = config.getStringList("troupe.voters");
    if (voters.isEmpty()) {
      missing.add("troupe.voters: the names of three or five nodes, the same on all nodes");
    }
    require("troupe.data-directory", "a folder on a persistent disk of this node");
    if (voters.isEmpty() || isEmpty("troupe.node-name") || isAmong(voters)) {
      require("troupe.cluster-journal.backup.folder", "a folder on a volume that the voters share");
    }
    checkManagement();
    checkKeys();
    if (!missing.isEmpty()) {
      throw new SettingsException(
          "%s needs:%n  - %s"
              .formatted(INCLUDE, String.join(System.lineSeparator() + "  - ", missing)));
    }
  }

  private boolean isAmong(List<String> voters) {
    return voters.contains(config.getString("troupe.node-name"));
  }

  private void checkManagement() {
    if (!config.getBoolean("troupe.management.auto-start")) {
      return;
    }
    // Only that module's reference.conf has this key.
    if (!config.hasPath("pekko.management.http.routes.troupe-journal")) {
      missing.add("the dependency dev.troupe:troupe-management");
    }
    require("troupe.management.admin-token-file", "a file with a token (openssl rand -hex 32)");
  }

  private void checkKeys() {
    boolean inCluster =
        config.getString("pekko.remote.artery.transport").equals("tls-tcp")
            && config
                .getString("pekko.remote.artery.ssl.ssl-engine-provider")
                .startsWith("dev.troupe.");
    boolean inManagement =
        config.getBoolean("troupe.management.auto-start")
            && config.getBoolean("troupe.management.tls");
    List<String> absent =
        Stream.of("key-file", "certificate-file", "ca-file")
            .map(it -> config.getString(TLS + it))
            .filter(it -> Files.notExists(Path.of(it)))
            .toList();
    if ((inCluster || inManagement) && !absent.isEmpty()) {
      missing.add(
          "%sdirectory: a folder with tls.key, tls.crt and ca.crt. These do not exist: %s"
              .formatted(TLS, String.join(", ", absent)));
    }
    Path signingKey = Path.of(config.getString(TLS + "ca-file")).resolveSibling("ca.key");
    if ((inCluster || inManagement) && Files.exists(signingKey)) {
      missing.add(
          "%sdirectory: a folder without %s, which can issue certificates for your cluster. Move it off the nodes"
              .formatted(TLS, signingKey));
    }
  }

  private boolean isEmpty(String key) {
    return !config.hasPath(key) || config.getString(key).isEmpty();
  }

  private void require(String key, String description) {
    if (isEmpty(key)) {
      missing.add(key + ": " + description);
    }
  }
}
