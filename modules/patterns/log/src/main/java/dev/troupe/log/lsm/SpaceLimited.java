package dev.troupe.log.lsm;

import dev.troupe.log.storage.Storage;
import java.io.IOException;

/** The entries of a merge, which fail before the merge has filled the disk. */
final class SpaceLimited implements Entries {
  private final Entries all;
  private final Storage storage;
  private final long minFreeBytes;
  private long unchecked;

  SpaceLimited(Entries all, Storage storage, long minFreeBytes) {
    this.all = all;
    this.storage = storage;
    this.minFreeBytes = minFreeBytes;
  }

  @Override
  public boolean next() throws IOException {
    if (!all.next()) {
      return false;
    }
    unchecked += TableFile.entryBytes(key(), value());
    if (minFreeBytes > 0 && unchecked > minFreeBytes / 16) {
      unchecked = 0;
      if (storage.usableBytes() < minFreeBytes) {
        throw new IOException(
            "the merge would leave less than %d bytes free in %s"
                .formatted(minFreeBytes, storage.describe()));
      }
    }
    return true;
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
