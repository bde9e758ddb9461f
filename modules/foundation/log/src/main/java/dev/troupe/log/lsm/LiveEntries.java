package dev.troupe.log.lsm;

import dev.troupe.log.lsm.LsmTree.Survivors;
import java.io.IOException;

/**
 * Skips tombstones and entries that do not survive. Stops at the first key without the prefix, even
 * if that is a tombstone.
 */
record LiveEntries(Entries all, byte[] prefix, Survivors survivors) implements Entries {

  LiveEntries(Entries all, Survivors survivors) {
    this(all, new byte[0], survivors);
  }

  @Override
  public boolean next() throws IOException {
    while (all.next() && LsmTree.startsWith(all.key(), prefix)) {
      byte[] value = all.value();
      if (value != null && survivors.keeps(all.key(), value)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public byte[] key() {
    return all.key();
  }

  @Override
  public byte[] value() {
    return all.value();
  }
}
