package dev.troupe.consensus.quorum;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.SettingsException;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Reads a block {@code quorum { kind = ... }}, which {@code reference.conf} explains. */
public final class QuorumSettings {

  private static final List<String> PARTS =
      List.of("voters", "weights", "zones", "first", "second");

  private final Config config;
  private final Keys keys;
  private final String path;

  private QuorumSettings(Config config, String path) {
    this.config = config;
    this.keys = new Keys(config);
    this.path = path + ".";
  }

  /**
   * Reads the quorums of both phases at this path. They are the same unless the kind is {@code
   * flexible}.
   *
   * @throws dev.troupe.core.settings.SettingsException naming the key of an invalid value, or of a
   *     value that this kind does not use
   */
  public static Flexible from(Config config, String path) {
    return new QuorumSettings(config, path).read();
  }

  /**
   * Reads the rule at this path, for a group that records its voters elsewhere. Weights and zones
   * may name nodes that are not voters yet. A {@code flexible} rule has only {@code second}, from
   * which the first phase is derived.
   *
   * @param founders the initial voters, which the rule must allow
   * @throws dev.troupe.core.settings.SettingsException naming the key of an invalid value
   */
  public static QuorumRule rule(Config config, String path, SortedSet<NodeId> founders) {
    return new QuorumSettings(config, path).rule(founders);
  }

  /**
   * Reads a block {@code zones { a = [n1, n2], b = [n3] }} below the path.
   *
   * @return the zone of each listed node
   * @throws dev.troupe.core.settings.SettingsException naming the key, if a node is in two zones
   */
  public static SortedMap<NodeId, String> zones(Config config, String path) {
    var settings = new QuorumSettings(config, path);
    return settings.valid("zones", settings::zones);
  }

  private QuorumRule rule(SortedSet<NodeId> founders) {
    String kind = keys.text(path + "kind");
    return switch (kind) {
      case "majority" -> {
        only(kind);
        yield QuorumRule.MAJORITY;
      }
      case "weighted" -> letting(founders, "weights", () -> QuorumRule.weighted(weights()));
      case "zones" -> letting(founders, "zones", () -> QuorumRule.zoned(zones()));
      case "flexible" ->
          letting(
              founders,
              "second",
              () -> QuorumRule.flexible(keys.integer(path + "second", 1, founders.size())));
      default -> throw keys.refuse(path + "kind", "use majority, weighted, zones or flexible");
    };
  }

  private QuorumRule letting(SortedSet<NodeId> founders, String part, Supplier<QuorumRule> given) {
    return fromOnly(
        part,
        () -> {
          QuorumRule rule = given.get();
          rule.of(founders);
          return rule;
        });
  }

  private Flexible read() {
    String kind = keys.text(path + "kind");
    return switch (kind) {
      case "majority" -> fromOnly("voters", () -> Flexible.of(Majority.of(voters())));

      case "weighted" -> fromOnly("weights", () -> Flexible.of(Weighted.majority(weights())));

      case "zones" -> fromOnly("zones", () -> Flexible.of(Zoned.majority(zones())));

      case "flexible" -> {
        only(kind, "voters", "first", "second");
        var first = valid("first", () -> counted("first"));
        var second = valid("second", () -> counted("second"));
        yield valid("second", () -> new Flexible(first, second));
      }
      default -> throw keys.refuse(path + "kind", "use majority, weighted, zones or flexible");
    };
  }

  /** Reads a rule whose kind uses only this part. */
  private <T> T fromOnly(String part, Supplier<T> rule) {
    only(keys.text(path + "kind"), part);
    return valid(part, rule);
  }

  /** Rejects values that this kind would silently ignore. An empty value counts as unset. */
  private void only(String kind, String... read) {
    for (String part : PARTS) {
      String key = path + part;
      if (isSet(key) && !List.of(read).contains(part)) {
        throw keys.refuse(key, "kind = %s does not read it: remove it".formatted(kind));
      }
    }
  }

  private boolean isSet(String key) {
    if (!config.hasPath(key)) {
      return false;
    }
    return switch (config.getValue(key)) {
      case ConfigList list -> !list.isEmpty();
      case ConfigObject block -> !block.isEmpty();
      default -> true;
    };
  }

  private <T> T valid(String part, Supplier<T> rule) {
    return keys.validated(path + part, rule);
  }

  private List<NodeId> voters() {
    return nodes("voters");
  }

  private List<NodeId> nodes(String part) {
    return keys.texts(path + part).stream().map(NodeId::new).toList();
  }

  private Weighted counted(String part) {
    List<NodeId> voters = valid("voters", this::voters);
    return Weighted.count(voters, keys.integer(path + part, 1, Math.max(1, voters.size())));
  }

  private SortedMap<NodeId, Integer> weights() {
    var weights = new TreeMap<NodeId, Integer>();
    for (String name : names("weights")) {
      String key = path + "weights." + ConfigUtil.quoteString(name);
      weights.put(new NodeId(name), keys.integer(key, 0, Weighted.MOST_VOTES));
    }
    return weights;
  }

  private SortedMap<NodeId, String> zones() {
    var zones = new TreeMap<NodeId, String>();
    for (String zone : names("zones")) {
      for (NodeId node : nodes("zones." + ConfigUtil.quoteString(zone))) {
        String other = zones.put(node, zone);
        if (other != null) {
          throw new IllegalArgumentException(
              "%s is in zones %s and %s: list it once".formatted(node, other, zone));
        }
      }
    }
    return zones;
  }

  /** Returns the keys of a block, sorted. */
  private Iterable<String> names(String part) {
    String key = path + part;
    if (!config.hasPath(key)) {
      throw new SettingsException(key + " is not set: give it a value");
    }
    if (config.getValue(key).valueType() != ConfigValueType.OBJECT) {
      throw keys.refuse(key, "use a block, as reference.conf shows");
    }
    return new TreeSet<>(config.getConfig(key).root().keySet());
  }
}
