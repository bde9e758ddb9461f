package dev.troupe.scenarios.raft;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.node.registers.Registers;
import dev.troupe.scenarios.stage.NodeApi.Question;
import dev.troupe.scenarios.stage.NodeApi.Reply;
import java.util.Optional;

/** The requests of register clients, and the parsing of their responses. */
final class RegisterRequests {

  private RegisterRequests() {}

  static Question group() {
    return Question.get("group", "/groups/" + Registers.GROUP);
  }

  static Question get(String key, String read) {
    return Question.get("get", "/registers/%s?read=%s".formatted(key, read));
  }

  static Question put(String key, String value) {
    return Question.put("put", "/registers/" + key, object().put("value", value));
  }

  static Question compareAndSet(String key, Optional<String> expect, String value) {
    return Question.post(
        "compare-and-set",
        "/registers/%s/compare-and-set".formatted(key),
        object().put("expect", expect.orElse(null)).put("value", value));
  }

  /** Returns the response to a read, including one for an absent value. */
  static Optional<JsonNode> read(Reply reply) {
    return reply.with(200, 404).filter(body -> body.has("key"));
  }

  /** The value in an answer. */
  static Optional<String> value(JsonNode body) {
    return body.hasNonNull("value") ? Optional.of(body.get("value").asText()) : Optional.empty();
  }

  /** Returns the response to a compare-and-set, including a mismatch. */
  static Optional<JsonNode> compared(Reply reply) {
    return reply.with(200, 409);
  }

  /** Returns whether the compare-and-set succeeded. */
  static boolean isSame(JsonNode compared) {
    return !compared.has("error");
  }
}
