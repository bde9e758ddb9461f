package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.node.NodeId;
import dev.troupe.management.application.Orchestrators;
import dev.troupe.node.endpoints.EndpointGroup;
import dev.troupe.node.endpoints.EndpointSettings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Roles and HTTP endpoints that a jar adds to a node. The node finds implementations with {@link
 * ServiceLoader}. Their default settings belong in the jar's {@code reference.conf}.
 */
public interface Application {

  /** Returns the applications on the class path, sorted by class name. */
  static List<Application> installed() {
    final class Loaded {
      static final List<Application> ALL =
          ServiceLoader.load(Application.class, Application.class.getClassLoader()).stream()
              .sorted(Comparator.comparing(provider -> provider.type().getName()))
              .map(ServiceLoader.Provider::get)
              .toList();
    }
    return Loaded.ALL;
  }

  /** Returns the application's roles, by their names in {@code troupe.node.roles}. */
  Map<String, Roles.Role> roles();

  /** Returns the name of the Raft group that a role joins, for each role that joins one. */
  default Map<String, String> groups() {
    return Map.of();
  }

  /** Returns the application's endpoints. Every node serves them, whatever its roles. */
  default List<EndpointGroup<?>> endpoints() {
    return List.of();
  }

  /**
   * Checks the settings that every node needs, and prepares what it hosts besides its roles.
   *
   * @throws dev.troupe.core.settings.SettingsException if a setting is invalid; it names the key
   */
  default List<Roles.Starter> prepare(NodeId id, List<String> roles, Config config) {
    return List.of();
  }

  /** Returns what the application still needs before {@code GET /ready} may succeed. */
  default List<String> waitingFor(NodeContext node, EndpointSettings settings) {
    return List.of();
  }

  /**
   * Returns the nodes that own its sagas, if it starts their orchestrators without the extension.
   */
  default Optional<Orchestrators.Owners> sagaOwners(Config config) {
    return Optional.empty();
  }
}
