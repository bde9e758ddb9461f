package dev.troupe.core.codec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.core.codec.Migrations.Versions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads a value that has no version stored, because an earlier release or an untyped client wrote
 * it. It reads the value as each version, and accepts it only if all that fit give the same result.
 */
final class UnmarkedValue {
  interface Reader<T> {
    Decoded<T> as(int version) throws IOException, ClassNotFoundException;
  }

  private UnmarkedValue() {}

  static <T> Decoded<T> read(Versions versions, JsonNode stored, Reader<T> reader)
      throws IOException, ClassNotFoundException {
    int[] possible = versions.ofUnmarked().toArray();
    var readings = new ArrayList<Decoded<T>>();
    boolean hasFailedMigration = false;
    for (int i = 0; possible.length > 1 && i < possible.length; i++) {
      try {
        readings.add(reader.as(possible[i]));
      } catch (IOException | RuntimeException | AssertionError failure) {
        hasFailedMigration |= fails(versions, possible[i], stored);
      }
    }
    if (readings.isEmpty()) {
      return reader.as(possible[0]); // It reports why nothing fits, or has no alternative.
    }
    if (readings.stream().anyMatch(it -> !it.hasUnknownFields())) {
      readings.removeIf(Decoded::hasUnknownFields);
    }
    // A migration that throws may have a bug, so it proves nothing about the version.
    if (hasFailedMigration || !agree(readings, versions.current(), stored)) {
      throw new Codec.IncompatibleException(
          "Cannot read a %s: it was stored without its version, and the result depends on that. Set %s to the version that the class had then, which is 1 if it had no migration"
              .formatted(
                  versions.type().getName(), Migrations.key(Migrations.UNMARKED, versions.type())));
    }
    return readings.getFirst();
  }

  private static boolean fails(Versions versions, int version, JsonNode stored) {
    try {
      return versions.migrate(version, stored.deepCopy()) == null;
    } catch (RuntimeException | AssertionError e) {
      return true;
    }
  }

  /** A migration that only supplies absent fields agrees with the current version. */
  private static <T> boolean agree(List<Decoded<T>> readings, int current, JsonNode stored)
      throws IOException {
    JsonNode first = tree(readings.getFirst());
    for (Decoded<T> other : readings) {
      JsonNode result = tree(other);
      if (other.version() == current ? !agreeOn(stored, first, result) : !first.equals(result)) {
        return false;
      }
    }
    return true;
  }

  private static boolean agreeOn(JsonNode stored, JsonNode one, JsonNode other) {
    if (stored.isObject() && one.isObject() && other.isObject()) {
      return stored
          .propertyStream()
          .allMatch(it -> agreeOn(it.getValue(), one.path(it.getKey()), other.path(it.getKey())));
    }
    return (stored.isArray() && one.size() == other.size())
        ? IntStream.range(0, one.size())
            .allMatch(i -> agreeOn(stored.path(i), one.path(i), other.path(i)))
        : one.equals(other);
  }

  private static JsonNode tree(Decoded<?> reading) throws IOException {
    return new ObjectTree(reading.codec(), reading.value()).root;
  }
}
