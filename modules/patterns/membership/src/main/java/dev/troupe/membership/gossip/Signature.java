package dev.troupe.membership.gossip;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.Arrays;

/**
 * A timestamped signature. It omits the author and the statement, which the verifier already has.
 *
 * @param key the name of the key among the author's keys
 * @param at the author's wall-clock time, in epoch milliseconds
 * @param bytes the signature; must not be modified
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record Signature(String key, long at, byte[] bytes) {

  /** The absence of a signature. It takes no space on the wire. */
  public static final Signature NONE = new Signature("", 0, new byte[0]);

  boolean isNone() {
    return bytes.length == 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Signature that
        && key.equals(that.key)
        && at == that.at
        && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return isNone() ? "unsigned" : "signed by " + key + " at " + at;
  }
}
