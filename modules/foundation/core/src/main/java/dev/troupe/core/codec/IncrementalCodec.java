package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.troupe.core.codec.CachedContainer.Predecessors;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Gives the results of a {@link Codec} for the successive revisions of a large value, but
 * serializes and parses only those elements of its maps and collections that have changed. Its
 * other work, comparing references and copying text, is linear in the size.
 *
 * <p>It accepts a result only if the value and its JSON convert into each other exactly. All other
 * cases go to the codec: migrations, unknown fields, type hints and failures.
 *
 * <p>Thread-safe, but a {@link Revision} shares objects with its successors, so only one thread at
 * a time may use them.
 */
@API(status = API.Status.INTERNAL)
public final class IncrementalCodec<T> {
  /** Without its opening quote, which would slow down the search for it. */
  private static final String METADATA = Codec.METADATA + '"';

  /** A value and its JSON. Its successors are correct even if the value was modified in place. */
  public static final class Revision<T> {
    private final Decoded<T> decoded;
    private final List<CachedContainer> containers;
    private final MutationCheck check;

    private Revision(Decoded<T> decoded, List<CachedContainer> containers, MutationCheck check) {
      this.decoded = decoded;
      this.containers = containers;
      this.check = check;
    }

    public Decoded<T> decoded() {
      return decoded;
    }
  }

  private final Codec<T> codec;
  private final ObjectMapper mapper;
  private final boolean isSupported;

  /** What replaces the last brace of the JSON, to store the version. */
  private final String ending;

  public IncrementalCodec(Codec<T> codec) {
    this.codec = codec;
    this.mapper =
        codec
            .mapper()
            .copy()
            .registerModule(
                new SimpleModule("troupe-incremental")
                    .setSerializerModifier(new CachingWriter.Modifier())
                    .setDeserializerModifier(new CachingReader.Modifier()));
    this.isSupported = treatsElementsAlike(mapper) && !codec.type().isContainerType();
    this.ending =
        codec.version() == 1
            ? "}" + codec.endOfVersion1()
            : ",\"%s:{\"version\":%d}}".formatted(METADATA, codec.version());
  }

  /** Whether an element is written and read in the same way alone and among others. */
  private static boolean treatsElementsAlike(ObjectMapper mapper) {
    var limits = mapper.getFactory().streamReadConstraints();
    return !limits.hasMaxDocumentLength()
        && !limits.hasMaxTokenCount()
        && Stream.of(
                SerializationFeature.INDENT_OUTPUT,
                SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS,
                SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
            .noneMatch(mapper::isEnabled);
  }

  /**
   * Reads JSON as {@link Codec#decode} does.
   *
   * @param earlier any earlier revision. It is returned if it has this JSON and is unmodified
   * @throws Codec.IncompatibleException as {@link Codec#decode} does
   */
  public Revision<T> decode(String json, Optional<Revision<T>> earlier) {
    return earlier
        .filter(it -> it.decoded.json().equals(json) && it.check.passes())
        .or(() -> tryDecode(json, earlier))
        .orElseGet(() -> checked(codec.decode(json), List.of()));
  }

  /**
   * Encodes a value that was computed from an earlier one, as {@link Decoded#replaceWith} does.
   *
   * @throws IllegalArgumentException if it cannot be written or read back
   * @throws Codec.IncompatibleException if that would lose or invent data
   */
  public Revision<T> replace(Revision<T> earlier, T next) {
    return tryReplace(earlier, next)
        .orElseGet(
            () ->
                new Revision<>(
                    earlier.decoded.replaceWith(next), List.of(), MutationCheck.UNKNOWN));
  }

  private Optional<Revision<T>> tryDecode(String json, Optional<Revision<T>> earlier) {
    if (!isEligible(json) || earlier.flatMap(it -> it.decoded.mismatch()).isPresent()) {
      return Optional.empty();
    }
    try {
      var read = read(json, earlier.map(it -> it.containers).orElse(List.of()));
      // Other JSON means that this build has dropped or invented something.
      return write(read.decoded.value(), read).equals(json)
          ? Optional.of(checked(read.decoded, read.containers))
          : Optional.empty();
    } catch (IOException | RuntimeException | LinkageError | AssertionError reportedByTheCodec) {
      return Optional.empty();
    }
  }

  private Optional<Revision<T>> tryReplace(Revision<T> earlier, T next) {
    if (!isEligible(earlier.decoded.json()) || earlier.decoded.mismatch().isPresent()) {
      return Optional.empty();
    }
    try {
      String json = write(next, earlier);
      if (!isEligible(json)) {
        return Optional.empty();
      }
      var read = read(json, earlier.containers);
      var trip = new RoundTrip(codec, next, read.decoded.value());
      return trip.difference.isEmpty() ? Optional.of(read) : Optional.empty();
    } catch (IOException | ReflectiveOperationException | RuntimeException reportedByTheCodec) {
      return Optional.empty();
    }
  }

  /** Whether this is a large object of the current version, without other metadata. */
  private boolean isEligible(String json) {
    int expected = codec.version() == 1 ? -1 : json.length() - ending.length() + ",\"".length();
    return isSupported
        && json.length() > CachingReader.MIN_CACHED_LENGTH
        && json.endsWith(ending)
        && json.indexOf(METADATA) == expected;
  }

  private String write(T value, Revision<T> similar) throws IOException {
    int length = similar.decoded.json().length();
    var json = new StringBuilder(length + length / 64);
    mapper
        .writer()
        .forType(codec.type().hasGenericTypes() ? codec.type() : null)
        .writeValue(new CachingWriter(mapper, new Predecessors(similar.containers), json), value);
    if (json.charAt(json.length() - 1) != '}') {
      throw new IllegalArgumentException("the value is not written as an object");
    }
    return json.replace(json.length() - 1, json.length(), ending).toString();
  }

  private Revision<T> read(String json, List<CachedContainer> cached) throws IOException {
    String data =
        codec.version() == 1 ? json : json.substring(0, json.length() - ending.length()) + "}";
    var in = new CachingReader(mapper, new Predecessors(cached), data);
    T value = mapper.readValue(in, codec.type());
    return new Revision<>(
        new Decoded<>(codec, json, codec.version(), value, Optional.empty()),
        in.containers(),
        MutationCheck.UNKNOWN);
  }

  /** Returns a revision that can tell whether it is unmodified. That costs a walk of the value. */
  private static <T> Revision<T> checked(Decoded<T> decoded, List<CachedContainer> containers) {
    return new Revision<>(decoded, containers, MutationCheck.of(decoded.value()));
  }
}
