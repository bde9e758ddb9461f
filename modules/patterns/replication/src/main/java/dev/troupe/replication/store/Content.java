package dev.troupe.replication.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.troupe.core.Bytes;
import dev.troupe.time.version.Siblings;
import java.util.Optional;

/**
 * One version of a key: a value, or a tombstone if the key was deleted.
 *
 * @param value empty for a tombstone
 * @param token the writer's fencing token; 0 if it had none
 */
public record Content(Optional<Bytes> value, @JsonInclude(Include.NON_DEFAULT) long token) {

  /** Marks a deleted key. It is stored like a value, or a late copy would restore the old value. */
  public static final Content TOMBSTONE = new Content(Optional.empty());

  /** Creates a version without a fencing token. */
  public Content(Optional<Bytes> value) {
    this(value, 0);
  }

  public static Content of(Bytes value) {
    return new Content(Optional.of(value));
  }

  /** An allowance for each version's dot, context and framing. */
  private static final int OVERHEAD_BYTES = 128;

  /** Returns the approximate size in a message. */
  int size() {
    return OVERHEAD_BYTES + value.map(Bytes::length).orElse(0);
  }

  /** Returns the highest fencing token among the versions; 0 if none has one. */
  static long highestToken(Siblings<Content> stored) {
    long highest = 0;
    for (var version : stored.versions()) {
      highest = Math.max(highest, version.value().token());
    }
    return highest;
  }

  /** Drops the versions whose token is lower than the highest. */
  static Siblings<Content> fenced(Siblings<Content> stored) {
    long highest = highestToken(stored);
    return highest == 0
        ? stored
        : new Siblings<>(
            stored.context(),
            stored.versions().stream().filter(it -> it.value().token() == highest).toList());
  }

  /** Returns whether all versions are tombstones without a fencing token. */
  static boolean isDeleted(Siblings<Content> stored) {
    for (var version : stored.versions()) {
      if (version.value().value().isPresent() || version.value().token() > 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns a digest that identifies this state of a key. It is exact, because dots are unique. */
  static String name(Siblings<Content> stored) {
    var name = new StringBuilder();
    stored
        .context()
        .counters()
        .forEach(
            (replica, counter) -> name.append(replica).append(':').append(counter).append(' '));
    stored.versions().forEach(version -> name.append(version.dot()).append(' '));
    return name.toString();
  }

  @Override
  public String toString() {
    return value.map(Bytes::toString).orElse("tombstone") + (token == 0 ? "" : "#" + token);
  }
}
