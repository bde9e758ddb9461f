package dev.troupe.consensus.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Serializes a state, its requests and its replies. The bytes are stored in logs and snapshots, so
 * every later build must be able to read them.
 */
public interface StateForm<S extends ReplicatedState<S>> {

  /**
   * Serializes a message.
   *
   * @param message an {@link Ask}, a reply, or an image unless {@link #write} is overridden
   * @throws IllegalArgumentException if it cannot be encoded, for example with an unpaired
   *     surrogate
   */
  byte[] bytes(Object message);

  /**
   * Encodes a message as {@link #bytes(Object)} does, unless it needs more than {@code maxBytes}.
   * Override this to stop encoding at the limit: the default builds all the bytes first.
   */
  default Optional<byte[]> bytesWithin(Object message, int maxBytes) {
    return Optional.of(bytes(message)).filter(bytes -> bytes.length <= maxBytes);
  }

  /**
   * Deserializes a message.
   *
   * @throws RuntimeException if this build cannot decode the bytes
   */
  Object message(byte[] bytes);

  /**
   * Writes a snapshot.
   *
   * @param image the value of {@link ReplicatedState#image}
   */
  default void write(Object image, OutputStream to) throws IOException {
    to.write(bytes(image));
  }

  /**
   * Writes a snapshot that every member of a group at this feature level can read. The default
   * calls {@link #write(Object, OutputStream)}.
   */
  default void write(Object image, OutputStream to, int featureLevel) throws IOException {
    write(image, to);
  }

  /**
   * Reads a snapshot. It is also called on another thread, to verify each new snapshot.
   *
   * @param empty the initial state, whose {@link ReplicatedState#withImage} creates the result
   */
  default S read(InputStream from, S empty) throws IOException {
    return empty.withImage(message(from.readAllBytes()));
  }
}
