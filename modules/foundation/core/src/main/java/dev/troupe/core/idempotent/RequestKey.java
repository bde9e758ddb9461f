package dev.troupe.core.idempotent;

import dev.troupe.text.Texts;

/**
 * An idempotency key. The client chooses it, and repeats it in every retry.
 *
 * @param client the client's name. A client that loses its last sequence number must take a new
 *     name
 * @param sequence 1, 2, 3, ... for each new request of that client
 */
public record RequestKey(String client, long sequence) {

  /**
   * Validates the key.
   *
   * @throws IllegalArgumentException if the client is blank or has a lone surrogate, or the
   *     sequence number is below 1
   */
  public RequestKey {
    if (client.isBlank()) {
      throw new IllegalArgumentException(
          "The client name of a request key is blank. Use a unique name, such as a UUID.");
    }
    Texts.whole("client", client);
    if (sequence < 1) {
      throw new IllegalArgumentException(
          "A sequence number must be at least 1, but is " + sequence);
    }
  }

  /**
   * Returns a key from a single unique string, such as a UUID. It counts as the only request of a
   * client with that name.
   *
   * @throws IllegalArgumentException if the string is blank or has a lone surrogate
   */
  public static RequestKey of(String key) {
    return new RequestKey(key, 1);
  }

  @Override
  public String toString() {
    return client + "/" + sequence;
  }
}
