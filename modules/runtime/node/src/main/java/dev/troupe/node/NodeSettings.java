package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.access.AccessRole;
import dev.troupe.core.access.Tokens;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings under {@code troupe.node}; see {@code reference.conf}.
 *
 * @param id the node's stable id
 * @param roles none for an application
 * @param data the data folder
 * @param trace the file for trace events, if any
 * @param messages the file that records remote messages, if any
 * @param httpHost the API's hostname or address
 * @param httpPort the API's port; 0 picks a free one
 * @param tokens the tokens that the API accepts
 * @param tls present if the API is served with TLS
 */
record NodeSettings(
    NodeId id,
    List<String> roles,
    NodeData data,
    Optional<Path> trace,
    Optional<Path> messages,
    String httpHost,
    int httpPort,
    Tokens tokens,
    Optional<SSLContext> tls) {

  /**
   * @throws dev.troupe.core.settings.SettingsException if a value is invalid; it names the key
   */
  static NodeSettings from(Config config, Roles known) {
    var keys = new Keys(config);
    return from(config, id(keys), roles(keys, known));
  }

  /** Reads the settings of a node that needs no role. */
  static NodeSettings from(Config config) {
    var keys = new Keys(config);
    return from(config, id(keys), keys.texts("troupe.node.roles"));
  }

  private static NodeSettings from(Config config, NodeId id, List<String> roles) {
    var keys = new Keys(config);
    return new NodeSettings(
        id,
        roles,
        new NodeData(Path.of(keys.text("troupe.data-directory"))),
        file(config, "troupe.node.trace"),
        file(config, "troupe.node.messages"),
        keys.text("troupe.node.http.host"),
        keys.integer("troupe.node.http.port", 0, 65_535),
        Tokens.from(
            config, "troupe.node.http", AccessRole.READ, AccessRole.WRITE, AccessRole.ADMIN),
        TlsStores.http(config));
  }

  private static Optional<Path> file(Config config, String key) {
    return Optional.of(config.getString(key)).filter(text -> !text.isBlank()).map(Path::of);
  }

  private static NodeId id(Keys keys) {
    String text = keys.text("troupe.node-name");
    try {
      return new NodeId(text);
    } catch (IllegalArgumentException e) {
      throw keys.refuse("troupe.node-name", e.getMessage());
    }
  }

  private static List<String> roles(Keys keys, Roles known) {
    List<String> roles = keys.texts("troupe.node.roles");
    if (roles.isEmpty() || !known.byName().keySet().containsAll(roles)) {
      throw keys.refuse(
          "troupe.node.roles", "name one or more of " + String.join(", ", known.byName().keySet()));
    }
    return roles;
  }
}
