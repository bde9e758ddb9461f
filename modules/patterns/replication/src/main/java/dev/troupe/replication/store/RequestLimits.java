package dev.troupe.replication.store;

import dev.troupe.text.Texts;
import dev.troupe.time.version.VersionVector;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates requests. */
final class RequestLimits {

  /** A node id and the random suffix that identifies its disk; see {@link ReplicaActor}. */
  private static final Pattern REPLICA_NAME =
      Pattern.compile("[A-Za-z0-9._-]{1,64}(~[a-z0-9]{1,8})?");

  private RequestLimits() {}

  /**
   * Returns the error message if the request is invalid.
   *
   * @param size of the value, in bytes
   */
  static Optional<String> broken(StoreSettings settings, String key, VersionVector seen, int size) {
    int length = key.getBytes(StandardCharsets.UTF_8).length;
    if (length < 1 || length > settings.maxKeyBytes()) {
      return Optional.of(
          "the key has %d bytes: use 1 to %d (troupe.store.max-key-bytes)"
              .formatted(length, settings.maxKeyBytes()));
    }
    var fault = Texts.fault(key);
    if (fault.isPresent()) {
      return Optional.of("the key: " + fault.get());
    }
    if (size > settings.maxValueBytes()) {
      return Optional.of(
          "the value has %d bytes, where %d are allowed (troupe.store.max-value-bytes): split it across several keys"
              .formatted(size, settings.maxValueBytes()));
    }
    if (Contexts.size(seen) > Contexts.MAX_REQUEST_BYTES) {
      return Optional.of(
          "the context names %d replicas, which take more than the %d bytes that are allowed: use the context of a read"
              .formatted(seen.counters().size(), Contexts.MAX_REQUEST_BYTES));
    }
    return seen.counters().keySet().stream()
        .filter(replica -> !REPLICA_NAME.matcher(replica).matches())
        .findFirst()
        .map(
            replica ->
                "Invalid context: '%s' is not the name of a replica. Pass the context of a read, unchanged."
                    .formatted(replica));
  }
}
