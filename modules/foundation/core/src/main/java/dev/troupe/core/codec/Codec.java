package dev.troupe.core.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.text.JsonSurrogates;
import dev.troupe.text.Texts;
import java.io.IOException;
import java.io.Serial;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * Converts the values of one type to JSON and back. Thread-safe.
 *
 * <p>The JSON is what Jackson writes, with its version. A version above 1 and {@linkplain TypeHints
 * type hints} are in the field {@code "@troupe": {"version": 2, "types": {…}}}. A value that is not
 * a record or bean is then inside that field, as {@code "value"}. Any other value ends with {@link
 * #VERSION_1}. Classes of the JDK have no versions.
 */
@API(status = API.Status.INTERNAL)
public record Codec<T>(
    ObjectMapper mapper,
    JavaType type,
    Use use,
    Migrations migrations,
    Optional<T> initial,
    Consumer<ValueWarnings.Warning> warnings) {

  static final String METADATA = "@troupe";

  /** In a state's metadata, the fields with numbers that its writer kept without knowing them. */
  private static final String CARRIED = "carried";

  private static final Pattern UNPAIRED_SURROGATE = Pattern.compile("\\p{Cs}");

  /**
   * A tab, which every JSON parser skips. Earlier releases stored version 1 without a field, and
   * their HTTP clients, participants and untyped readers would take a new one for data.
   */
  public static final String VERSION_1 = "\t";

  /** How closely a value must read back, or it is rejected. */
  public enum Use {
    /** It must be readable, and has no metadata: the JSON is for other systems. */
    PLAIN,
    /** Exactly, except as a {@code JsonFormat} says. The application only ever sees the copy. */
    COPIED,
    /** Exactly, because the copy may replace it at any time. */
    EXACT
  }

  /** This build cannot use stored data. Another build may. */
  public static final class IncompatibleException extends IllegalStateException {
    @Serial private static final long serialVersionUID = 1;

    IncompatibleException(String message) {
      super(message);
    }

    IncompatibleException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** Creates a codec that reports no warnings. */
  Codec(ObjectMapper mapper, JavaType type, Use use, Migrations migrations, Optional<T> initial) {
    this(mapper, type, use, migrations, initial, warning -> {});
  }

  /** The version that this build writes, unless a subtype has its own. */
  public int version() {
    return migrations.declared().current();
  }

  /** The highest version that this build reads, unless a subtype has its own. */
  public int maxVersion() {
    return migrations.declared().max();
  }

  /**
   * Returns a value's JSON, with the copy that was read back from it.
   *
   * @throws IllegalArgumentException if it cannot be written, or reads back differently
   */
  public Decoded<T> encode(T value) {
    try {
      return encode(value, writer());
    } catch (IllegalArgumentException withoutHelpers) {
      try {
        return encode(value, writer().withAttribute(HelperMethods.INCLUDED, true));
      } catch (IllegalArgumentException withHelpers) {
        throw withoutHelpers;
      }
    }
  }

  /** Returns the JSON that version 0.4 wrote, by which its idempotency keys know a request. */
  public String asInEarlierReleases(T value) {
    return encode(value, writer().withAttribute(HelperMethods.INCLUDED, true))
        .json()
        .stripTrailing();
  }

  /**
   * Returns the JSON of a result, which cannot be rejected any more: as much of it as reads back.
   *
   * @param onLoss receives the reason why {@link #encode} rejects it
   * @throws IllegalArgumentException if it cannot be read at all
   */
  Decoded<T> encodeResult(T value, Consumer<String> onLoss) {
    try {
      return encode(value);
    } catch (IllegalArgumentException inexact) {
      String json =
          readableJson(value, writer())
              .or(() -> readableJson(value, writer().withAttribute(HelperMethods.INCLUDED, true)))
              .orElseThrow(() -> inexact);
      onLoss.accept(reason(inexact.getCause()));
      return decode(
          UNPAIRED_SURROGATE
              .matcher(json)
              .replaceAll(it -> "\\\\u" + Integer.toHexString(it.group().charAt(0))));
    }
  }

  private Optional<String> readableJson(T value, ObjectWriter writer) {
    try {
      try {
        return Optional.of(readable(encode(value, writer, false)));
      } catch (IllegalArgumentException | IncompatibleException hasMoreThanItsType) {
        T copy = mapper.readValue(writer.writeValueAsString(value), type);
        return Optional.of(readable(encode(copy, writer, false)));
      }
    } catch (IOException | IllegalArgumentException | IncompatibleException unreadable) {
      return Optional.empty();
    }
  }

  private String readable(Decoded<T> encoded) {
    decode(encoded.json()).exactValue();
    return encoded.json();
  }

  private Decoded<T> encode(T value, ObjectWriter writer) {
    return encode(value, writer, true);
  }

  private Decoded<T> encode(T value, ObjectWriter writer, boolean isExact) {
    try {
      String json = writer.writeValueAsString(value);
      if (isExact) {
        Texts.whole("a string", json);
      }
      T copy = mapper.readValue(json, type);
      if (use == Use.PLAIN) {
        return new Decoded<>(this, json, version(), copy, Optional.empty());
      }
      var versions = value == null ? migrations.declared() : migrations.ofClass(value.getClass());
      var trip = new RoundTrip(this, value, copy);
      if (versions.mark() > 1 || !trip.hints.isEmpty() || json.contains(METADATA)) {
        var metadata = mapper.createObjectNode().put("version", versions.mark());
        trip.hints.forEach((at, hint) -> metadata.withObjectProperty("types").put(at, hint));
        json = withMetadata(Mappers.tree(mapper, json), metadata);
      } else {
        json += endOfVersion1();
      }
      if (!trip.hints.isEmpty()) {
        copy = read(json).value();
        trip = new RoundTrip(this, value, copy);
      }
      if (isExact && trip.difference.isPresent()) {
        throw new IllegalArgumentException(trip.difference.get());
      }
      trip.unread.forEach(field -> warnings.accept(ValueWarnings.Warning.fieldNotRead(field)));
      return new Decoded<>(this, json, versions.current(), copy, Optional.empty());
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      throw unwritable(Jackson3Trees.explained(e));
    }
  }

  private String endOfVersion1() {
    return use == Use.PLAIN || type.getRawClass().getClassLoader() == null ? "" : VERSION_1;
  }

  /**
   * Returns a hash of a value, such as the id of a signal. It is the same in every JVM and release.
   * It ignores the order of fields, maps and sets, and fields that are null or empty, which another
   * build may lack.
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
   * @throws IncompatibleException if it does not fit the type, its version cannot be known, or a
   *     field would get a value that was never stored
   */
  public Decoded<T> decode(String json) {
    try {
      Decoded<T> read = read(json);
      read.mismatch().ifPresent(it -> it.missingNumbers.forEach(warnings));
      return read;
    } catch (IncompatibleException e) {
      throw e;
    } catch (Exception | LinkageError | AssertionError e) { // also those of the migration
      throw incompatible(e);
    }
  }

  private Decoded<T> read(String json) throws IOException, ClassNotFoundException {
    JsonNode whole = Mappers.tree(mapper, json);
    JsonNode metadata = use == Use.PLAIN ? mapper.missingNode() : whole.path(METADATA);
    if (metadata.isObject()) {
      JsonNode tree =
          metadata.has("value") ? metadata.get("value") : ((ObjectNode) whole).without(METADATA);
      int version = migrations.ofJson(tree).ofMark(metadata.path("version").asInt(1));
      return readAs(version, json, tree, metadata);
    }
    return json.endsWith(VERSION_1)
        ? readAs(migrations.ofJson(whole).ofMark(1), json, whole, mapper.missingNode())
        : UnmarkedValue.read(
            migrations.ofJson(whole),
            whole,
            version -> readAs(version, json, whole.deepCopy(), mapper.missingNode()));
  }

  private Decoded<T> readAs(int version, String json, JsonNode stored, JsonNode metadata)
      throws IOException, ClassNotFoundException {
    var versions = migrations.ofJson(stored);
    var hints = new TypeHints();
    JsonNode tree = versions.migrate(version, hints.attach(stored, metadata.path("types")));
    boolean isAsWritten = version == versions.current() && !json.contains(METADATA);
    var supplied = new TreeSet<String>();
    T value;
    try {
      value = isAsWritten ? parse(JsonSurrogates.unescaped(json)) : hints.read(mapper, tree, type);
    } catch (JsonProcessingException e) { // The constructor may reject null for a new field.
      supplied.addAll(fieldsThatTheConstructorNeeds(tree, hints));
      value = hints.read(mapper, withInitial(tree, supplied::contains), type);
    }
    String seen = writer().writeValueAsString(value);
    if ((isAsWritten && json.equals(seen + endOfVersion1()))
        || seen.equals(mapper.writeValueAsString(tree))) {
      return new Decoded<>(this, json, version, value, Optional.empty());
    }
    Conversions conversions =
        version == versions.current() ? conversionsOf(json) : Conversions.LOSSLESS;
    List<String> carried = metadata.path(CARRIED).valueStream().map(JsonNode::asText).toList();
    Mismatch mismatch;
    try {
      mismatch = new Mismatch(this, tree, value, conversions, carried, !isMarked(json));
    } catch (IllegalArgumentException differs) {
      if (version == versions.current()) {
        throw differs;
      }
      // Only as a second attempt, so that other pairs cannot stop a read that 0.6.0 allowed.
      conversions = Conversions.LOSSLESS_IN_ANY_ORDER;
      mismatch = new Mismatch(this, tree, value, conversions, carried, !isMarked(json));
    }
    if (!mismatch.absent.isEmpty()) {
      supplied.addAll(mismatch.absent);
      value = hints.read(mapper, withInitial(tree, supplied::contains), type);
      mismatch = new Mismatch(this, tree, value, conversions, carried, !isMarked(json));
    }
    return new Decoded<>(this, json, version, value, Optional.of(mismatch));
  }

  private Conversions conversionsOf(String json) {
    if (use == Use.PLAIN) {
      return type.getRawClass().getClassLoader() == null ? Conversions.LOSSLESS : Conversions.ALL;
    }
    return isMarked(json) ? Conversions.NONE : Conversions.LOSSLESS;
  }

  private static boolean isMarked(String json) {
    return json.endsWith(VERSION_1) || json.contains(METADATA);
  }

  /** Readers of plain JSON rely on getting a {@code Double}. */
  private T parse(String json) throws IOException {
    return use == Use.PLAIN
        ? mapper.readValue(json, type)
        : Mappers.readUnrounded(mapper, json, type);
  }

  /** Any other absent field may have been omitted because it was null, and must stay so. */
  private Set<String> fieldsThatTheConstructorNeeds(JsonNode tree, TypeHints hints)
      throws IOException, ClassNotFoundException {
    var needed = new TreeSet<String>();
    initialFields().fieldNames().forEachRemaining(needed::add);
    needed.removeIf(tree::has);
    for (String name : List.copyOf(needed)) {
      needed.remove(name);
      try {
        hints.read(mapper, withInitial(tree, needed::contains), type);
      } catch (JsonProcessingException rejected) {
        needed.add(name);
      }
    }
    return needed;
  }

  JsonNode initialFields() {
    try {
      return initial.isEmpty() ? mapper.missingNode() : new ObjectTree(this, initial.get()).root;
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  private JsonNode withInitial(JsonNode tree, Predicate<String> fields) throws IOException {
    if (initial.isEmpty() || !(tree instanceof ObjectNode stored)) {
      return tree;
    }
    var filled = mapper.createObjectNode();
    for (var field : initialFields().properties()) {
      if (fields.test(field.getKey())) {
        filled.set(field.getKey(), field.getValue());
      }
    }
    return filled.setAll(stored);
  }

  /** Returns the encoded successor of a value, with the fields that this build does not know. */
  Decoded<T> merge(Mismatch mismatch, Decoded<T> encoded, T next) {
    try {
      var metadata =
          Mappers.tree(mapper, encoded.json()).get(METADATA) instanceof ObjectNode it
              ? it
              : mapper.createObjectNode().put("version", 1);
      if (use != Use.PLAIN && initial.isPresent()) {
        mismatch.unknownNumbers.forEach(it -> metadata.withArrayProperty(CARRIED).add(it));
      }
      Decoded<T> merged = decode(withMetadata(mismatch.carryInto(next), metadata));
      Optional<String> difference = new RoundTrip(this, next, merged.value()).difference;
      if (difference.isPresent()) {
        throw new IllegalArgumentException(difference.get());
      }
      return merged;
    } catch (IOException | ReflectiveOperationException | IllegalArgumentException e) {
      throw incompatible(e);
    }
  }

  private String withMetadata(JsonNode value, ObjectNode metadata) throws IOException {
    if (metadata.path("version").asInt() == 1 && metadata.size() == 1 && !value.has(METADATA)) {
      return mapper.writeValueAsString(value) + endOfVersion1();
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
    String remedy =
        isOfTheJdk(type)
            ? "declare the type that was written"
            : "register a JacksonMigration for that class in " + Migrations.SETTING;
    return new IncompatibleException(
        "Cannot read a %s from JSON: %s. Run a build that can, or %s"
            .formatted(type.toCanonical(), reason(cause), remedy),
        cause);
  }

  private static boolean isOfTheJdk(JavaType type) {
    return type.isArrayType()
        ? isOfTheJdk(type.getContentType())
        : type.getRawClass().getPackageName().startsWith("java.")
            && type.getBindings().getTypeParameters().stream().allMatch(Codec::isOfTheJdk);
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
