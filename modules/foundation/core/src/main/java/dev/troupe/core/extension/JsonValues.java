package dev.troupe.core.extension;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.codec.Codec;
import dev.troupe.core.codec.Codecs;
import dev.troupe.core.codec.Decoded;
import dev.troupe.core.codec.RequestDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/** The {@link Codec} of the application's values, with the exceptions of the extensions. */
@API(status = API.Status.INTERNAL)
public record JsonValues<T>(Codec<T> codec, Class<T> type) {

  /** This build cannot read an item. Another may, so this must not pass for a refusal. */
  public static final class UnreadableException extends IllegalStateException {
    public UnreadableException(String message) {
      super(message);
    }
  }

  public static <T> JsonValues<T> of(ActorSystem<?> system, Class<T> type) {
    return of(system, type, Optional.empty());
  }

  /**
   * @param initial supplies the top-level fields that stored values lack
   */
  public static <T> JsonValues<T> of(ActorSystem<?> system, Class<T> type, Optional<T> initial) {
    var codecs = Codecs.get(system);
    var declared = codecs.mapper(type).constructType(type);
    // These stand for any JSON, so their readers would take metadata for data.
    boolean isUntyped = type.getClassLoader() == null || JsonNode.class.isAssignableFrom(type);
    var use = isUntyped ? Codec.Use.PLAIN : Codec.Use.COPIED;
    return new JsonValues<>(codecs.of(codecs.mapper(type), declared, use, initial), type);
  }

  /** For values that go to other systems: exactly as the application's mapper writes them. */
  public static <T> JsonValues<T> plain(ActorSystem<?> system, Class<T> type) {
    var codecs = Codecs.get(system);
    var mapper = codecs.plainMapper();
    return new JsonValues<>(
        codecs.of(mapper, mapper.constructType(type), Codec.Use.PLAIN, Optional.empty()), type);
  }

  /**
   * @throws RejectedException if the value is null, cannot be written, or could not be read back
   */
  public String write(T value) {
    return checked(() -> codec.encode(value), RejectedException::byTroupe).json();
  }

  /**
   * Writes the result of a successful call, even if it reads back differently.
   *
   * @throws RejectedException if it is null, or cannot be read at all
   */
  public String writeResult(ActorSystem<?> system, T value) {
    return checked(() -> Codecs.get(system).encodeResult(codec, value), RejectedException::byTroupe)
        .json();
  }

  /**
   * @throws RejectedException if the JSON is null or does not fit the type
   */
  public T read(String json) {
    return decode(json).value();
  }

  /**
   * Returns the {@linkplain Codec#fingerprint fingerprint} of a request.
   *
   * @throws RejectedException if it cannot be written
   */
  public long fingerprint(T value) {
    try {
      return codec.fingerprint(value);
    } catch (IllegalArgumentException e) {
      throw RejectedException.byTroupe(e.getMessage());
    }
  }

  /** Returns whether stored JSON, which any build may have written, stands for this value. */
  public boolean isSame(String stored, T value) {
    return read(stored).equals(value) || RequestDigest.areSame(codec, stored, write(value));
  }

  /** Like {@link #read}, for a value that may be {@linkplain #replace replaced}. */
  public Decoded<T> decode(String json) {
    return checked(() -> codec.decode(json), RejectedException::byTroupe);
  }

  /**
   * Writes the successor of the values that were read, with the fields that only other builds know.
   *
   * @throws RejectedException if that would lose or invent data, and as {@link #write} does
   */
  public String replace(List<Decoded<T>> read, T next) {
    var results =
        read.stream()
            .filter(Decoded::hasUnknownFields)
            .map(it -> checked(() -> it.replaceWith(next), RejectedException::byTroupe).json())
            .distinct()
            .toList();
    if (results.size() > 1) {
      throw RejectedException.byTroupe(
          "Concurrent values of %s differ in fields that this build does not know: merge them with a build that does"
              .formatted(type.getName()));
    }
    return results.isEmpty() ? write(next) : results.getFirst();
  }

  /**
   * Reads a value that another build may have written, for code that acts on it.
   *
   * @throws UnreadableException if it does not fit the type, or has a field that this build lacks
   */
  public T readOfAnyBuild(String json) {
    return checked(() -> exactly(codec.decode(json)), UnreadableException::new).value();
  }

  /**
   * Returns whether two stored requests are equal, apart from fields that only one has filled.
   *
   * @throws UnreadableException as {@link #readOfAnyBuild} does
   */
  public boolean isSameOfAnyBuild(String one, String other) {
    return readOfAnyBuild(one).equals(readOfAnyBuild(other))
        || RequestDigest.areSame(codec, one, other);
  }

  private static <T> Decoded<T> exactly(Decoded<T> read) {
    read.exactValue();
    return read;
  }

  /**
   * Applies a function to a value that another build may have written.
   *
   * @throws UnreadableException if it does not fit the type, or data would be lost or invented
   */
  public String updateOfAnyBuild(String json, UnaryOperator<T> change) {
    var read = checked(() -> codec.decode(json), UnreadableException::new);
    T next = change.apply(read.value());
    return next == null
        ? write(null)
        : checked(() -> read.replaceWith(next), UnreadableException::new).json();
  }

  private Decoded<T> checked(
      Supplier<Decoded<T>> step, Function<String, RuntimeException> onIncompatible) {
    try {
      return Optional.of(step.get())
          .filter(it -> it.value() != null)
          .orElseThrow(() -> onIncompatible.apply("A " + type.getName() + " must not be null"));
    } catch (Codec.IncompatibleException e) {
      throw onIncompatible.apply(e.getMessage());
    } catch (IllegalArgumentException e) {
      throw RejectedException.byTroupe(e.getMessage());
    }
  }
}
