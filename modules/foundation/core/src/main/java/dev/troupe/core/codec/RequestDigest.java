package dev.troupe.core.codec;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.core.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Tells a retry from another request with the same idempotency key: they are the same unless a
 * field that both have filled differs. A deploy between them may add or remove a field, or begin to
 * fill one.
 *
 * <p>Stored: the version of the value, a hash of its fields' names, one of the whole value, and for
 * each field a hash of its name and one of its value, in four bytes each.
 */
@API(status = API.Status.INTERNAL)
public record RequestDigest(@JsonValue Bytes bytes) {
  private static final int VERSION = 0;
  private static final int NAMES = 4;
  private static final int WHOLE = 8;
  private static final int FIELDS = 12;
  private static final int FIELD_BYTES = 8;

  /** Further fields count only if both requests have filled the same ones. */
  private static final int MAX_STORED_FIELDS = 64;

  private static final ObjectMapper UNTYPED = new ObjectMapper();

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public RequestDigest {}

  /**
   * Returns the digest to store with a key.
   *
   * @param json the value as the codec has encoded it
   * @throws IllegalArgumentException if the value cannot be written
   */
  public static <T> RequestDigest of(Codec<T> codec, T value, String json) {
    try {
      boolean hasVersion = !(value instanceof String) && json.contains(Codec.METADATA);
      int version = hasVersion ? versionOf(Mappers.tree(codec.mapper(), json)) : 1;
      return of(version, FieldHashes.of(new ObjectTree(codec, value)), MAX_STORED_FIELDS);
    } catch (IOException e) {
      throw new IllegalArgumentException("Cannot write a request as JSON: " + e.getMessage(), e);
    }
  }

  private static RequestDigest of(int version, FieldHashes hashes, int maxFields) {
    var fields = hashes.outermost(maxFields);
    var to = ByteBuffer.allocate(FIELDS + FIELD_BYTES * fields.size());
    to.putInt(version).putInt(hashes.ofNames()).putInt(hashes.ofWhole());
    fields.forEach((name, value) -> to.putInt(name).putInt(value));
    return new RequestDigest(new Bytes(to.array()));
  }

  /**
   * Returns the digest of an encoded value whose type is unknown, or empty if it is no JSON.
   * Compare it only with another of this kind.
   */
  public static Optional<RequestDigest> ofUntyped(String json, int maxFields) {
    try {
      return Optional.ofNullable(json.isBlank() ? null : Mappers.tree(UNTYPED, json))
          .map(it -> of(versionOf(it), FieldHashes.ofUntyped(valueOf(it)), maxFields));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Compares two encoded requests, after migrating both to this build's version.
   *
   * @throws IllegalArgumentException if one of them cannot be read
   */
  public static boolean areSame(Codec<?> codec, String one, String other) {
    return ofStored(codec, one).matches(ofStored(codec, other));
  }

  private static RequestDigest ofStored(Codec<?> codec, String json) {
    try {
      var read = new ObjectTree(codec, codec.decode(json).value());
      removeDefaults(
          read, List.of(read.root), List.of(valueOf(Mappers.tree(codec.mapper(), json))));
      return of(codec.version(), FieldHashes.of(read), Integer.MAX_VALUE);
    } catch (IOException e) {
      throw new IllegalArgumentException("Cannot read a stored request: " + e.getMessage(), e);
    }
  }

  /**
   * Removes the fields that reading has added, since the request did not fill them.
   *
   * @param stored the nodes at the same path. It has no indexes, because a set has no fixed order
   */
  private static void removeDefaults(ObjectTree tree, List<JsonNode> read, List<JsonNode> stored) {
    Map<String, List<JsonNode>> known = children(stored);
    read.stream()
        .filter(it -> tree.beanAt(it).isPresent())
        .forEach(it -> ((ObjectNode) it).retain(known.keySet()));
    children(read)
        .forEach((name, nodes) -> removeDefaults(tree, nodes, known.getOrDefault(name, List.of())));
  }

  /** Groups the fields of these nodes by name. Elements have the empty name. */
  private static Map<String, List<JsonNode>> children(List<JsonNode> nodes) {
    var all = new TreeMap<String, List<JsonNode>>();
    for (JsonNode node : nodes) {
      if (node.isArray()) {
        node.forEach(all.computeIfAbsent("", any -> new ArrayList<>())::add);
      }
      node.forEachEntry((name, it) -> all.computeIfAbsent(name, any -> new ArrayList<>()).add(it));
    }
    return all;
  }

  private static int versionOf(JsonNode encoded) {
    return encoded.path(Codec.METADATA).path("version").asInt(1);
  }

  private static JsonNode valueOf(JsonNode encoded) {
    JsonNode metadata = encoded.path(Codec.METADATA);
    if (metadata.has("value")) {
      return metadata.get("value");
    }
    return encoded instanceof ObjectNode it ? it.without(Codec.METADATA) : encoded;
  }

  /** Returns whether these may be one request. A migration may change any field. */
  public boolean matches(RequestDigest other) {
    if (at(VERSION) != other.at(VERSION)) {
      return true;
    } else if (at(NAMES) == other.at(NAMES)) {
      return at(WHOLE) == other.at(WHOLE);
    }
    Map<Integer, Integer> others = other.fields();
    return fields().entrySet().stream()
        .allMatch(it -> others.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()));
  }

  private Map<Integer, Integer> fields() {
    var fields = new TreeMap<Integer, Integer>();
    for (int offset = FIELDS; offset < bytes.length(); offset += FIELD_BYTES) {
      fields.put(at(offset), at(offset + Integer.BYTES));
    }
    return fields;
  }

  private int at(int offset) {
    return ByteBuffer.wrap(bytes.array()).getInt(offset);
  }
}
