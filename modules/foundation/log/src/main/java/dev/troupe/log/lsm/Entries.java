package dev.troupe.log.lsm;

import java.io.IOException;
import org.apiguardian.api.API;

/** A cursor over entries in the unsigned byte order of their keys. Not thread-safe. */
@API(status = API.Status.INTERNAL)
public abstract class Entries {
  private byte[] key;
  private byte[] value;

  /** Advances to the next entry, and returns whether there is one. */
  public abstract boolean next() throws IOException;

  /** Returns the current key. */
  public final byte[] key() {
    return key;
  }

  /**
   * Returns the current value. It is null for a tombstone, which only {@link LsmTree} itself sees.
   */
  public final byte[] value() {
    return value;
  }

  /** Makes this the current entry, and returns true, as {@link #next} then does. */
  protected final boolean moveTo(byte[] nextKey, byte[] nextValue) {
    key = nextKey;
    value = nextValue;
    return true;
  }

  /**
   * Skips tombstones and entries that do not survive. Stops at the first key without the prefix,
   * even if that is a tombstone.
   */
  static Entries live(Entries all, byte[] prefix, LsmTree.Survivors survivors) {
    return new Entries() {
      @Override
      public boolean next() throws IOException {
        while (all.next() && LsmTree.startsWith(all.key, prefix)) {
          if (all.value != null && survivors.keeps(all.key, all.value)) {
            return moveTo(all.key, all.value);
          }
        }
        return false;
      }
    };
  }
}
