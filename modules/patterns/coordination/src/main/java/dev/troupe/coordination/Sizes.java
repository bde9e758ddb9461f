package dev.troupe.coordination;

import org.apiguardian.api.API;

/** Measures strings. The result is part of the replicated state, so it must never change. */
@API(status = API.Status.INTERNAL)
public final class Sizes {

  private Sizes() {}

  /** Returns the total length of the strings in UTF-8. */
  public static long of(String... texts) {
    long bytes = 0;
    for (String text : texts) {
      for (int i = 0; i < text.length(); i++) {
        char c = text.charAt(i);
        bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
      }
    }
    return bytes;
  }
}
