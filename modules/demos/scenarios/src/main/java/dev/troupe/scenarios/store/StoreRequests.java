package dev.troupe.scenarios.store;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.util.List;
import java.util.Optional;

/** The requests of store clients, and the parsing of their responses. */
final class StoreRequests {

  private StoreRequests() {}

  static Question get(String key, String level) {
    return Question.get("get", path(key, level));
  }

  static Question put(String key, String level, String value, String context) {
    var body = object().put("value", value).put("context", context);
    return Question.put("put", path(key, level), body);
  }

  private static String path(String key, String level) {
    return "/store/%s?level=%s".formatted(key, level);
  }

  /** Returns the response to a read. For an absent key, it has a context but no values. */
  static Optional<JsonNode> read(Reply reply) {
    return reply.with(200, 404).filter(body -> body.has("values"));
  }

  /** Returns the response only if it came from this replica alone. */
  static Optional<JsonNode> readAt(String replica, Reply reply) {
    return read(reply).filter(body -> texts(body.path("answered")).equals(List.of(replica)));
  }

  /** Some reads ask all replicas, and on a busy machine another one may respond first. */
  static boolean isFromAnotherReplica(String replica, Reply reply) {
    return read(reply).isPresent() && readAt(replica, reply).isEmpty();
  }

  static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }
}
