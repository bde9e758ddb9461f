package dev.troupe.simulation.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.core.node.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/**
 * Maps the node names in an application's settings, such as {@code shop-0.shop}, to simulated
 * nodes. Otherwise no node would find itself among the voters, and no request would be served.
 */
@API(status = API.Status.INTERNAL)
public final class NodeNames {

  private static final String NAME = "troupe.node-name";
  private static final String VOTERS = "troupe.voters";
  private static final String JOURNAL_NAME = "troupe.cluster-journal.node";
  private static final String JOURNAL_NODES = "troupe.cluster-journal.nodes";

  private final Config common;
  private final List<String> servers = new ArrayList<>();
  private final Map<String, String> idsByHost = new LinkedHashMap<>();
  private final Map<String, String> idsByName = new LinkedHashMap<>();

  /**
   * @param common the settings that all nodes start with
   */
  public NodeNames(Config common) {
    this.common = common;
  }

  public void add(NodeId id, boolean isClient) {
    idsByHost.put(systemName(id), id.name());
    if (!isClient) {
      servers.add(id.name());
    }
  }

  /**
   * Returns a node's settings with simulated names.
   *
   * @throws IllegalArgumentException if the settings list more nodes than there are
   */
  public Config apply(Config config, NodeId id) {
    List<String> voters = names(config, VOTERS);
    List<String> replicas = names(config, JOURNAL_NODES);
    if (voters.isEmpty() && replicas.isEmpty()) {
      return config;
    }
    assign(VOTERS, voters);
    boolean listsHosts = replicas.stream().anyMatch(idsByHost::containsKey);
    boolean isRenamed =
        !replicas.isEmpty()
            && !config.getString(JOURNAL_NAME).equals(common.getString(JOURNAL_NAME));
    if (!listsHosts && !isRenamed) {
      assign(JOURNAL_NODES, replicas);
    }
    Config mapped = with(withIds(config), NAME, id.name());
    if (replicas.isEmpty() || isRenamed) {
      return mapped;
    }
    return listsHosts
        ? with(with(mapped, JOURNAL_NODES, replicas), JOURNAL_NAME, systemName(id))
        : with(mapped, JOURNAL_NAME, id.name());
  }

  /** Discards the name that a main method has chosen, so that {@link #apply} maps it. */
  public Config withoutOwnName(Config config) {
    return common.withOnlyPath(JOURNAL_NAME).withFallback(config);
  }

  /** A list that has a simulated node's id is taken literally. Other names are mapped in order. */
  private void assign(String key, List<String> names) {
    long ids = names.stream().filter(idsByHost::containsValue).count();
    if (ids > 0) {
      if (ids <= names.size() / 2) {
        throw new IllegalArgumentException(
            "%s = %s, but the simulated nodes are %s, so no majority can form: list simulated nodes only, or none of them"
                .formatted(key, names, idsByHost.values()));
      }
      return;
    }
    for (String name : names) {
      if (!idsByName.containsKey(name)) {
        idsByName.put(name, idsByHost.containsKey(name) ? idsByHost.get(name) : free(key, names));
      }
    }
  }

  private String free(String key, Collection<String> names) {
    var taken = names.stream().map(idsByName::get).toList();
    return servers.stream()
        .filter(server -> !taken.contains(server))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%1$s = %2$s lists more nodes than the simulated %3$s: use nodes(%4$d, ...), or config(\"%1$s = %3$s\")"
                        .formatted(key, names, servers, names.size())));
  }

  /** Rewrites every list under {@code troupe}, since any may be a copy of the voters. */
  private Config withIds(Config config) {
    if (idsByName.isEmpty()) {
      return config;
    }
    Config mapped = config;
    for (var setting : config.withOnlyPath("troupe").entrySet()) {
      if (setting.getValue() instanceof ConfigList list
          && !list.isEmpty()
          && idsByName.keySet().containsAll(list.unwrapped())) {
        var ids = list.unwrapped().stream().map(idsByName::get).toList();
        mapped = with(mapped, setting.getKey(), ids);
      }
    }
    return mapped;
  }

  private static List<String> names(Config config, String key) {
    return config.hasPath(key) ? config.getStringList(key) : List.of();
  }

  private static Config with(Config config, String key, Object value) {
    return config.withValue(key, ConfigValueFactory.fromAnyRef(value));
  }

  /**
   * Returns a name that is valid both for an ActorSystem and as the host of a {@link java.net.URI}.
   */
  public static String systemName(NodeId id) {
    String plain = id.name().replaceAll("[^A-Za-z0-9]", "-");
    return "node-" + plain + (plain.endsWith("-") ? "0" : "");
  }
}
