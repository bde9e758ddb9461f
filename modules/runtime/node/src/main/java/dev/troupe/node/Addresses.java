package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.cluster.Contacts;
import dev.troupe.core.settings.SettingsException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.apache.pekko.actor.Address;

/** Checks that the node's addresses can be bound, and reports bind failures uniformly. */
final class Addresses {

  private Addresses() {}

  /**
   * Binds both addresses briefly before startup. Otherwise the node would join its cluster before
   * it finds that its API cannot be served.
   *
   * @throws SettingsException if an address is in use, does not resolve, or does not belong to this
   *     machine
   */
  static void check(NodeSettings settings, Config config) {
    try {
      listen(arteryHost(config), arteryPort(config));
    } catch (IOException e) {
      throw artery(config, e);
    }
    try {
      listen(settings.httpHost(), settings.httpPort());
    } catch (IOException e) {
      throw http(settings, e);
    }
  }

  /** Returns the addresses of the nodes that form the cluster. */
  static List<String> contacts(NodeSettings settings, Config config) {
    if (!NodeConfig.isAddressedByName(config)) {
      return config.getStringList(NodeConfig.SEEDS);
    }
    var own = config.getConfig("pekko.remote.artery.canonical");
    var self = new Address("pekko", "troupe", own.getString("hostname"), own.getInt("port"));
    return Contacts.of(config, self, settings.id().name());
  }

  private static void listen(String host, int port) throws IOException {
    try (var socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(host, port));
    }
  }

  static SettingsException http(NodeSettings settings, Throwable cause) {
    return refusal("troupe.node.http", settings.httpHost(), settings.httpPort(), cause);
  }

  static SettingsException artery(Config config, Throwable cause) {
    return refusal(section(config, "port"), arteryHost(config), arteryPort(config), cause);
  }

  /** Artery binds to {@code bind} if that is set, and otherwise to {@code canonical}. */
  private static String section(Config config, String part) {
    String bind = "pekko.remote.artery.bind";
    return config.getString(bind + "." + part).isEmpty() ? "pekko.remote.artery.canonical" : bind;
  }

  private static String arteryHost(Config config) {
    return config.getString(section(config, "hostname") + ".hostname");
  }

  private static int arteryPort(Config config) {
    return config.getInt(section(config, "port") + ".port");
  }

  private static SettingsException refusal(String key, String host, int port, Throwable cause) {
    Throwable root = cause;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String reason = root.getMessage() == null ? root.toString() : root.getMessage();
    return StartFailures.of(
        "%s, %s:%d, cannot be listened on (%s): free it or choose another"
            .formatted(key, host, port, reason),
        cause);
  }
}
