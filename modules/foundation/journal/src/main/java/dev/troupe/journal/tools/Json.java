package dev.troupe.journal.tools;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.journal.store.ByteSink;
import dev.troupe.journal.store.StoredEvent.Content;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Predicate;

/** Reads and validates the fields of export lines. */
final class Json {

  static final ObjectMapper MAPPER =
      new ObjectMapper(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxStringLength(EventLine.MAX_CHARS)
                          .maxNestingDepth(10)
                          .build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  static final String[] CONTENT = {
    "serializerId", "serializerManifest", "payload", "payloadBase64"
  };
  static final String[] EVENT = {
    "persistenceId",
    "sequenceNr",
    "timestamp",
    "writer",
    "manifest",
    "serializerId",
    "serializerManifest",
    "payload",
    "payloadBase64",
    "metadata",
    "tags",
    "atomicWithNext",
    "position"
  };

  private Json() {}

  static void checkFields(JsonNode json, String... known) throws IOException {
    for (var names = json.fieldNames(); names.hasNext(); ) {
      String name = names.next();
      if (!Arrays.asList(known).contains(name)) {
        throw new IOException(
            "there is no field '%s' here; there are: %s".formatted(name, String.join(", ", known)));
      }
    }
  }

  /** The field, or a missing node. */
  static JsonNode typed(JsonNode json, String name, String what, Predicate<JsonNode> fits)
      throws IOException {
    JsonNode node = json.path(name);
    if (!node.isMissingNode() && !fits.test(node)) {
      throw new IOException("'%s' must be %s, but is %.100s".formatted(name, what, node));
    }
    return node;
  }

  static long number(JsonNode json, String name, long min, long max) throws IOException {
    JsonNode node = json.path(name);
    boolean fits =
        node.isIntegralNumber()
            && node.canConvertToLong()
            && node.asLong() >= min
            && node.asLong() <= max;
    if (!fits) {
      throw new IOException(
          "'%s' is required, and must be a whole number from %d to %d".formatted(name, min, max));
    }
    return node.asLong();
  }

  /**
   * @param otherwise the text when there is none; null: there must be one
   */
  static String text(JsonNode json, String name, String otherwise) throws IOException {
    JsonNode node = typed(json, name, "a text", JsonNode::isTextual);
    if (node.isMissingNode() && otherwise == null) {
      throw new IOException("the required string field '%s' is missing".formatted(name));
    }
    return node.isMissingNode() ? otherwise : whole(name, node);
  }

  /** Rejects unpaired surrogates, which JSON can express but UTF-8 cannot. */
  static String whole(String name, JsonNode text) throws IOException {
    if (!text.isTextual()) {
      throw new IOException("'%s' must contain only strings".formatted(name));
    }
    if (!ByteSink.isWellFormed(text.asText())) {
      throw new IOException(
          "'%s' contains an unpaired surrogate: use valid Unicode".formatted(name));
    }
    return text.asText();
  }

  static Content content(JsonNode json) throws IOException {
    if (json.has("payload") == json.has("payloadBase64")) {
      throw new IOException(
          "give either 'payload', a text, or 'payloadBase64', bytes in Base64, not %s"
              .formatted(json.has("payload") ? "both" : "none"));
    }
    int serializer =
        (int) number(json, "serializerId", Integer.MIN_VALUE, (long) Integer.MAX_VALUE);
    String manifest = text(json, "serializerManifest", "");
    if (json.has("payload")) {
      return new Content(
          serializer, manifest, text(json, "payload", null).getBytes(StandardCharsets.UTF_8));
    }
    try {
      byte[] bytes = Base64.getDecoder().decode(text(json, "payloadBase64", null));
      return new Content(serializer, manifest, bytes);
    } catch (IllegalArgumentException bad) {
      throw new IOException("'payloadBase64' is not valid Base64: " + bad.getMessage(), bad);
    }
  }

  static void put(ObjectNode json, Content content) {
    json.put("serializerId", content.serializerId()).put("serializerManifest", content.manifest());
    content
        .text()
        .ifPresentOrElse(
            text -> json.put("payload", text),
            () -> json.put("payloadBase64", Base64.getEncoder().encodeToString(content.bytes())));
  }
}
