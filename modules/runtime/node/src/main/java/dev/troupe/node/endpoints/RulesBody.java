package dev.troupe.node.endpoints;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import dev.troupe.consensus.quorum.NamedRule;
import dev.troupe.consensus.quorum.QuorumSettings;
import dev.troupe.consensus.replicatedlog.Rules;
import dev.troupe.core.node.NodeId;
import dev.troupe.core.settings.SettingsException;
import dev.troupe.management.api.BadRequest;
import dev.troupe.management.api.Response;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The rules of a group, as the API shows and takes them.
 *
 * @param quorum as in {@code troupe.replicated-log.quorum}; null where the application has its own
 * @param limits of the state machine
 */
public record RulesBody(
    @JsonSetter(nulls = Nulls.SET) JsonNode quorum,
    @JsonProperty("max_sessions") int sessions,
    @JsonProperty("responses_per_session") int answersEach,
    SortedMap<String, Long> limits) {

  record Shown(
      @JsonInclude Optional<Map<String, Object>> quorum,
      int maxSessions,
      int answersPerSession,
      Map<String, Long> limits) {}

  private static final ConfigParseOptions IN_THE_BODY =
      ConfigParseOptions.defaults().setOriginDescription("the request");

  /**
   * @throws BadRequest if these voters cannot decide by them
   */
  Rules read(Collection<NodeId> voters) {
    try {
      return new Rules(rule(voters), sessions, answersEach, limits);
    } catch (SettingsException | IllegalArgumentException e) {
      throw new BadRequest(e.getMessage());
    }
  }

  private Optional<NamedRule> rule(Collection<NodeId> voters) {
    if (quorum == null || quorum.isNull()) {
      return Optional.empty();
    }
    if (!quorum.isObject()) {
      throw new BadRequest("quorum: an object, as {\"kind\": \"majority\"}, not " + quorum);
    }
    var block = ConfigFactory.parseString(quorum.toString(), IN_THE_BODY).atKey("quorum");
    return Optional.of((NamedRule) QuorumSettings.rule(block, "quorum", new TreeSet<>(voters)));
  }

  static Shown shown(Rules rules) {
    return new Shown(
        rules.quorum().map(RulesBody::shown),
        rules.sessions(),
        rules.answersEach(),
        rules.limits());
  }

  private static Map<String, Object> shown(NamedRule rule) {
    return switch (rule) {
      case NamedRule.ByMajority majority -> Response.object("kind", "majority");
      case NamedRule.ByWeight(var weights) ->
          Response.object("kind", "weighted", "weights", named(weights));
      case NamedRule.ByCount(int commits) -> Response.object("kind", "flexible", "second", commits);
      case NamedRule.ByZone(var places) -> {
        var zones = new TreeMap<String, List<String>>();
        places.forEach(
            (node, zone) -> zones.computeIfAbsent(zone, z -> new ArrayList<>()).add(node.name()));
        yield Response.object("kind", "zones", "zones", zones);
      }
    };
  }

  private static <V> Map<String, V> named(Map<NodeId, V> byNode) {
    var named = new TreeMap<String, V>();
    byNode.forEach((node, value) -> named.put(node.name(), value));
    return named;
  }
}
