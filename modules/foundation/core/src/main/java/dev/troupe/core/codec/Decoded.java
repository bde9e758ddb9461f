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
    mismatch = mismatch.filter(it -> it.isLossy() || !it.emptied.isEmpty());
  }

  /** Describes what the value has lost or invented, if anything. */
  public Optional<String> loss() {
    return mismatch
        .filter(Mismatch::isLossy)
        .map(
            it ->
                it.unknown.isEmpty()
                    ? "the data has no value for " + it.invented
                    : "this build does not know " + it.unknown);
  }

  /**
   * Returns the value if it has exactly the stored data.
   *
   * @throws Codec.IncompatibleException otherwise
   */
  public T exactValue() {
    if (loss().isPresent()) {
      throw codec.incompatible(new IllegalArgumentException(loss().orElseThrow()));
    }
    return value;
  }

  /**
   * Returns this if a change may be based on its value.
   *
   * @throws Codec.IncompatibleException if a field has a value that was never stored
   */
  public Decoded<T> writable() {
    if (mismatch.isPresent() && !mismatch.get().invented.isEmpty()) {
      throw codec.incompatible(
          new IllegalArgumentException(
              "%s would get a value that was never stored; a new field must be optional"
                  .formatted(mismatch.get().invented)));
    }
    return this;
  }

  /**
   * Encodes a value that was computed from this one, and keeps the fields of other builds.
   *
   * @throws IllegalArgumentException as {@link Codec#encode} does
   * @throws Codec.IncompatibleException if that would lose or invent data
   */
  public Decoded<T> replaceWith(T next) {
    var plain = codec.encode(next);
    return writable()
        .mismatch
        .filter(it -> next != null)
        .map(it -> codec.merge(it, next, plain.json))
        .orElse(plain);
  }
}
