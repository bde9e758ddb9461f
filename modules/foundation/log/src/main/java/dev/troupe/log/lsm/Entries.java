package dev.troupe.log.lsm;

import java.io.IOException;
import org.apiguardian.api.API;

/** A cursor over entries in the unsigned byte order of their keys. Not thread-safe. */
@API(status = API.Status.INTERNAL)
public interface Entries {

  /** Advances to the next entry, and returns whether there is one. */
  boolean next() throws IOException;

  /** Returns the current key. */
  byte[] key();

  /**
   * Returns the current value. It is null for a tombstone, which only {@link LsmTree} itself sees.
   */
  byte[] value();
}
