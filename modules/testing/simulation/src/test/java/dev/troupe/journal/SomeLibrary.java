package dev.troupe.journal;

import java.security.SecureRandom;
import java.util.UUID;

/** Stands in for a library, which gets seeded randomness instead of failing the run. */
public final class SomeLibrary {

  private SomeLibrary() {}

  public static String draws() throws Exception {
    return new SecureRandom().nextLong()
        + " "
        + SecureRandom.getInstanceStrong().nextInt()
        + " "
        + SecureRandom.getInstance("SHA1PRNG").nextInt()
        + " "
        + UUID.randomUUID();
  }
}
