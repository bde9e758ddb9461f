package dev.troupe.management.endpoints;

import dev.troupe.management.api.BadRequest;
import dev.troupe.time.version.VersionVector;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The causal context of a key as HTTP clients see it: the version vector, a colon, and a checksum
 * of key and vector. The checksum detects a context that was modified or belongs to another key.
 * The empty context is the empty string.
 *
 * @param checked whether it came with a checksum; if not, it cannot be trusted
 */
public record StoreContext(VersionVector seen, boolean checked) {

  /** Returns the text form, such as {@code node-1~k2x=3,node-2~9fa=5:1c2b3a4d}. */
  public static String text(String key, VersionVector seen) {
    String text = seen.text();
    return text.isEmpty() ? "" : text + ":" + checksum(key, text);
  }

  /**
   * Parses a client's context.
   *
   * @throws BadRequest if it is missing, malformed or belongs to another key
   */
  public static StoreContext parse(String key, String context) {
    if (context == null) {
      throw new BadRequest(
          "context: required. Pass the context returned by a read, or an empty string.");
    }
    String text = context.strip();
    int colon = text.indexOf(':', text.lastIndexOf('=') + 1);
    String vector = colon < 0 ? text : text.substring(0, colon);
    if (colon >= 0 && !text.substring(colon + 1).equals(checksum(key, vector))) {
      throw new BadRequest(
          "context: '%s' was not returned by a read of '%s', or was modified. Read the key, and pass that context unchanged."
              .formatted(text, key));
    }
    try {
      return new StoreContext(VersionVector.parse(vector), colon >= 0);
    } catch (IllegalArgumentException e) {
      throw new BadRequest("context: " + e.getMessage());
    }
  }

  private static String checksum(String key, String vector) {
    var checksum = new CRC32C();
    checksum.update((key + '\0' + vector).getBytes(StandardCharsets.UTF_8));
    return "%08x".formatted(checksum.getValue());
  }
}
