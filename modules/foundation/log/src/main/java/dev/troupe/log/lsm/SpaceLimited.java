package dev.troupe.log.lsm;

import dev.troupe.log.storage.Storage;
import java.io.IOException;

/** The entries of a merge, which fail before the merge has filled the disk. */
final class SpaceLimited extends Entries {
  private final Entries all;
  private final Storage storage;
  private final long minFreeBytes;
  private long unchecked;

  SpaceLimited(Entries all, Storage storage, long minFreeBytes) {
    this.all = all;
    this.storage = storage;
    this.minFreeBytes = minFreeBytes;
  }

  /** Returns how many bytes a merge can write. */
  static long freeSpace(Storage storage, long minFreeBytes) {
    try {
      return minFreeBytes == 0 ? Long.MAX_VALUE : storage.usableBytes() - minFreeBytes;
    } catch (IOException e) {
      return Long.MAX_VALUE; // the merge reports the failure
    }
  }

  @Override
  public boolean next() throws IOException {
    if (!all.next()) {
      return false;
    }
    unchecked += TableFile.entryBytes(all.key(), all.value());
    if (minFreeBytes > 0 && unchecked > minFreeBytes / 16) {
      unchecked = 0;
      if (storage.usableBytes() < minFreeBytes) {
        throw new IOException(
            "the merge would leave less than %d bytes free in %s"
                .formatted(minFreeBytes, storage.describe()));
      }
    }
    return moveTo(all.key(), all.value());
  }
}
