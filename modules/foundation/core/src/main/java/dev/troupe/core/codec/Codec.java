package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.io.Serial;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.apiguardian.api.API;

/**
 * Converts the values of one type to JSON and back. Thread-safe.
 *
 * <p>The JSON is what Jackson writes. Only if there is a version above 1 or a {@linkplain TypeHints
 * type hint}, it has the field {@code "@troupe": {"version": 2, "types": {…}}}. A value that is not
 * a record or bean is then inside that field, as {@code "value"}.
 */
@API(status = API.Status.INTERNAL)
public record Codec<T>(
    ObjectMapper mapper,
    JavaType type,
    Use use,
    Optional<JacksonMigration> migration,
    Optional<T> initial,
    Consumer<String> warn) {

  static final String METADATA = "@troupe";

  /** What happens to a value that would not read back as it is. */
  public enum Use {
    /** Nothing, and there is no metadata: the JSON is for other systems. */
    PLAIN,
    /** It is logged. The application only ever sees the copy. */
    COPIED,
    /** It is rejected, because the copy may replace it at any time. */
    EXACT
  }

  /** This build cannot use stored data. Another build may. */
  public static final class IncompatibleException extends IllegalStateException {
    @Serial private static final long serialVersionUID = 1;

    IncompatibleException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** The version that this build writes. */
  public int version() {
    return migration.map(JacksonMigration::currentVersion).orElse(1);
  }

  /** The highest version that this build reads. */
  public int maxVersion() {
    return migration.map(JacksonMigration::supportedForwardVersion).orElse(1);
  }

  /**
   * Returns a value's JSON, with the copy that was read back from it.
   *
   * @throws IllegalArgumentException if it cannot be written or read back
   */
  public Decoded<T> encode(T value) {
    try {
      String json = Texts.whole("a string", writer().writeValueAsString(value));
      T copy = mapper.readValue(json, type);
      if (use == Use.PLAIN) {
        return new Decoded<>(this, json, version(), copy, Optional.empty());
      }
      var trip = new RoundTrip(this, value, copy);
      if (version() > 1 || !trip.hints.isEmpty() || json.contains(METADATA)) {
        var metadata = mapper.createObjectNode().put("version", version());
        trip.hints.forEach((at, hint) -> metadata.withObjectProperty("types").put(at, hint));
        json = withMetadata(Mappers.tree(mapper, json), metadata);
      }
      if (!trip.hints.isEmpty()) {
        copy = read(json).value();
        trip = new RoundTrip(this, value, copy);
      }
      if (use == Use.EXACT && trip.difference.isPresent()) {
        throw new IllegalArgumentException(trip.difference.get());
      }
      trip.difference.ifPresent(warn);
      return new Decoded<>(this, json, version(), copy, Optional.empty());
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      throw unwritable(e);
    }
  }

  /**
   * Returns a hash that tells a retry from another request with the same idempotency key. It is the
   * same in every JVM and release. It ignores the order of fields, maps and sets, and fields that
   * are null or empty, which another build may lack.
   *
   * @throws IllegalArgumentException if the value cannot be written
   */
  public long fingerprint(T value) {
    try {
      return Fingerprint.of(new ObjectTree(this, value));
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  private IllegalArgumentException unwritable(Exception cause) {
    return new IllegalArgumentException(
        "Cannot write a %s as JSON: %s".formatted(type.toCanonical(), reason(cause)), cause);
  }

  /**
   * Reads JSON of any build, and migrates it.
   *
   * @throws IncompatibleException if it does not fit the type, or a field seems to be renamed
   */
  public Decoded<T> decode(String json) {
    try {
      var decoded = read(json);
      decoded.loss().ifPresent(warn);
      return decoded;
    } catch (Exception | LinkageError | AssertionError e) { // also those of the migration
      throw incompatible(e);
    }
  }

  private Decoded<T> read(String json) throws IOException, ClassNotFoundException {
    JsonNode tree = Mappers.tree(mapper, json);
    JsonNode metadata = use == Use.PLAIN ? mapper.missingNode() : tree.path(METADATA);
    if (metadata.isObject()) {
      tree = metadata.has("value") ? metadata.get("value") : ((ObjectNode) tree).without(METADATA);
    }
    var hints = new TypeHints();
    tree = hints.attach(tree, metadata.path("types"));
    int stored = metadata.path("version").asInt(1);
    if (stored > maxVersion()) {
      throw new IllegalArgumentException(
          "it has version %d, and this build reads up to version %d"
              .formatted(stored, maxVersion()));
    }
    boolean isCurrent = stored == version() || !metadata.isObject() && isMigrated(tree);
    return bind(
        json, stored, isCurrent ? tree : migration.orElseThrow().transform(stored, tree), hints);
  }

  /**
   * Whether JSON without a version already has the current form, and the migration would damage it.
   * Earlier releases and other clients store no version, even if the class has a migration.
   */
  private boolean isMigrated(JsonNode tree) {
    try {
      if (!new ObjectTree(this, mapper.treeToValue(tree, type)).root.equals(tree)) {
        return false;
      }
    } catch (IOException | RuntimeException olderForm) {
      return false;
    }
    JsonNode migrated;
    try {
      migrated = migration.orElseThrow().transform(1, tree.deepCopy());
    } catch (RuntimeException notItsInput) {
      return true;
    }
    JsonNode rest = tree.deepCopy();
    removeChanged(rest, migrated);
    try { // A result that does not depend on the values that it replaces has defaults for new
      // fields.
      return countValues(migrated) < countValues(tree)
          || !rest.equals(tree) && migration.orElseThrow().transform(1, rest).equals(migrated);
    } catch (RuntimeException needsThem) {
      return false;
    }
  }

  private static void removeChanged(JsonNode before, JsonNode after) {
    for (int i = 0; before.isArray() && i < before.size(); i++) {
      removeChanged(before.get(i), after.path(i));
    }
    for (var field : List.copyOf(before.properties())) {
      JsonNode value = field.getValue();
      JsonNode next = after.path(field.getKey());
      if (value.isContainerNode()) {
        removeChanged(value, next);
      } else if (!value.asText().equals(next.asText())
          && !value.asText().matches("|0|0\\.0|false|null")) {
        ((ObjectNode) before).remove(field.getKey());
      }
    }
  }

  private static long countValues(JsonNode node) {
    return node.isNull() ? 0 : 1 + node.valueStream().mapToLong(Codec::countValues).sum();
  }

  private Decoded<T> bind(String json, int stored, JsonNode tree, TypeHints hints)
      throws IOException {
    T value;
    try {
      boolean isAsWritten = version() == 1 && !json.contains(METADATA);
      value = isAsWritten ? mapper.readValue(json, type) : hints.read(mapper, tree, type);
    } catch (JsonProcessingException e) { // The constructor may reject null for a new field.
      value = hints.read(mapper, withInitial(tree, name -> true), type);
    }
    String seen = writer().writeValueAsString(value);
    if (seen.equals(json) && version() == 1 || seen.equals(mapper.writeValueAsString(tree))) {
      return new Decoded<>(this, json, stored, value, Optional.empty());
    }
    var mismatch = new Mismatch(this, tree, value);
    if (!mismatch.absent.isEmpty()) {
      value = hints.read(mapper, withInitial(tree, mismatch.absent::contains), type);
      mismatch = new Mismatch(this, tree, value);
    }
    return new Decoded<>(this, json, stored, value, Optional.of(mismatch));
  }

  private JsonNode withInitial(JsonNode tree, Predicate<String> fields) throws IOException {
    if (initial.isEmpty() || !(tree instanceof ObjectNode stored)) {
      return tree;
    }
    var filled = mapper.createObjectNode();
    for (var field : new ObjectTree(this, initial.get()).root.properties()) {
      if (fields.test(field.getKey())) {
        filled.set(field.getKey(), field.getValue());
      }
    }
    return filled.setAll(stored);
  }

  /** Returns the encoded successor of a value, with the fields that this build does not know. */
  Decoded<T> merge(Mismatch mismatch, T next, String encoded) {
    try {
      JsonNode merged = mismatch.carryInto(next);
      return decode(
          Mappers.tree(mapper, encoded).get(METADATA) instanceof ObjectNode metadata
              ? withMetadata(merged, metadata)
              : mapper.writeValueAsString(merged));
    } catch (IOException | IllegalArgumentException e) {
      throw incompatible(e);
    }
  }

  private String withMetadata(JsonNode value, ObjectNode metadata) throws IOException {
    if (version() == 1 && !metadata.has("types") && !value.has(METADATA)) {
      return mapper.writeValueAsString(value); // The name was only in a text.
    }
    return mapper.writeValueAsString(
        value instanceof ObjectNode fields && !type.isContainerType() && !value.has(METADATA)
            ? fields.set(METADATA, metadata)
            : mapper.createObjectNode().set(METADATA, metadata.set("value", value)));
  }

  /** The type ids of a generic type's elements are written only if the writer knows that type. */
  ObjectWriter writer() {
    return type.hasGenericTypes() ? mapper.writerFor(type) : mapper.writer();
  }

  IncompatibleException incompatible(Throwable cause) {
    return new IncompatibleException(
        "Cannot read a %s from JSON: %s. Run a build that can, or register a JacksonMigration for that class in %s"
            .formatted(type.toCanonical(), reason(cause), Codecs.MIGRATIONS),
        cause);
  }

  private static String reason(Throwable failure) {
    boolean isOwn =
        failure.getClass() == IllegalArgumentException.class && failure.getMessage() != null;
    if (failure instanceof JsonProcessingException json) {
      json.clearLocation();
    }
    return Texts.cut(
        isOwn || failure instanceof JsonProcessingException
            ? failure.getMessage()
            : failure.toString(),
        600);
  }
}
