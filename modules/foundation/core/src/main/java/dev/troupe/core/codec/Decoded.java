package dev.troupe.core.codec;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A value with the JSON that stores it. Use {@link #replaceWith} to write its successor.
 *
 * @param version that of the JSON, before any migration
 */
@API(status = API.Status.INTERNAL)
public record Decoded<T>(
    Codec<T> codec, String json, int version, T value, Optional<Mismatch> mismatch) {

  public Decoded {
    mismatch = mismatch.filter(it -> it.hasUnknownFields() || !it.emptied.isEmpty());
  }

  /** Returns whether the JSON has fields that this build lacks, and that a successor must keep. */
  public boolean hasUnknownFields() {
    return mismatch.filter(Mismatch::hasUnknownFields).isPresent();
  }

  /** Describes why the JSON may be of another type, although it could be read. */
  public Optional<String> doubt() {
    return mismatch.flatMap(it -> it.doubt);
  }

  /** Describes the stored data that the value lacks, unless its class ignores that on purpose. */
  public Optional<String> loss() {
    return mismatch
        .filter(it -> !it.unknown.isEmpty())
        .map(it -> "this build does not know " + it.unknown);
  }

  /**
   * Returns the value to code that acts on it, rather than replacing it.
   *
   * @throws Codec.IncompatibleException if it has a {@link #loss}
   */
  public T exactValue() {
    if (loss().isPresent()) {
      throw codec.incompatible(
          new IllegalArgumentException(
              loss().orElseThrow() + ". To ignore a field, name it in @JsonIgnoreProperties"));
    }
    return value;
  }

  /**
   * Encodes a value that was computed from this one, and keeps the fields of other builds.
   *
   * @throws IllegalArgumentException as {@link Codec#encode} does
   * @throws Codec.IncompatibleException if that would lose data
   */
  public Decoded<T> replaceWith(T next) {
    var plain = codec.encode(next);
    return mismatch.isPresent() && next != null
        ? codec.merge(mismatch.orElseThrow(), plain, next)
        : plain;
  }
}
