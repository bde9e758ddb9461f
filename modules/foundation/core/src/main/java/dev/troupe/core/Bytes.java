package dev.troupe.core;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.apiguardian.api.API;

/**
 * A byte array that is compared by content. It carries stored values, and the commands and results
 * of state machines.
 *
 * @param array the content; it is not copied and must not be modified
 */
public record Bytes(@JsonValue byte[] array) {

  public static final Bytes NONE = new Bytes(new byte[0]);

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public Bytes {}

  /** Encodes the text as UTF-8. */
  public static Bytes of(String text) {
    return new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Decodes the bytes as UTF-8, replacing malformed input. */
  public String text() {
    return new String(array, StandardCharsets.UTF_8);
  }

  /** Returns the SHA-256 digest. */
  @API(status = API.Status.INTERNAL)
  public byte[] sha256() {
    try {
      return MessageDigest.getInstance("SHA-256").digest(array);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  public int length() {
    return array.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes(var bytes) && Arrays.equals(array, bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  @Override
  public String toString() {
    return length() <= 40 ? "'" + text() + "'" : length() + " bytes";
  }
}
