package dev.troupe.journal.rows;

import org.apiguardian.api.API;

/**
 * One row of a persistence id. Rows are ordered as {@link String#compareTo} orders their keys.
 *
 * @param epoch with which the row expires, or {@link #PERMANENT}
 */
@API(status = API.Status.INTERNAL)
@SuppressWarnings("ArrayRecordComponent") // The bytes are never modified or compared.
public record Row(String key, byte[] value, long epoch) {
  public static final long PERMANENT = 0;

  public static final int MAX_KEY_LENGTH = 2048;

  public Row {
    checkKey(key);
  }

  /** Returns an upper bound of its encoded size. */
  public int bytes() {
    return bytesOf(key) + 40 + value.length;
  }

  static int bytesOf(String key) {
    return 5 + 3 * key.length();
  }

  static void checkKey(String key) {
    if (key.isEmpty() || key.length() > MAX_KEY_LENGTH) {
      throw new IllegalArgumentException(
          "The key of a row has %d characters: use 1 to %d"
              .formatted(key.length(), MAX_KEY_LENGTH));
    }
  }
}
