package dev.troupe.log.lsm;

import java.io.IOException;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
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

  /** Returns the entries of a map from this key on. A null value is a tombstone. */
  static Entries of(NavigableMap<byte[], byte[]> map, byte[] from) {
    Iterator<Map.Entry<byte[], byte[]>> entries = map.tailMap(from, true).entrySet().iterator();
    return new Entries() {
      private Map.Entry<byte[], byte[]> at;

      @Override
      public boolean next() {
        at = entries.hasNext() ? entries.next() : null;
        return at != null;
      }

      @Override
      public byte[] key() {
        return at.getKey();
      }

      @Override
      public byte[] value() {
        return at.getValue();
      }
    };
  }
}
