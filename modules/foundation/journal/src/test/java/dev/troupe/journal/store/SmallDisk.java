package dev.troupe.journal.store;

import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.FaultyStorage;
import dev.troupe.log.storage.ForwardingStorage;
import java.io.IOException;

/** A folder on a disk of fixed capacity, where deleting a file frees its space. */
final class SmallDisk extends ForwardingStorage {

  final FaultyStorage files;
  long capacity;

  SmallDisk(FaultyStorage files, long capacity) {
    super(files);
    this.files = files;
    this.capacity = capacity;
  }

  long usedBytes() throws IOException {
    long used = 0;
    for (String file : list()) {
      used += size(file);
    }
    return used;
  }

  @Override
  public long usableBytes() throws IOException {
    long usable = Math.max(0, capacity - usedBytes());
    files.limitRoom(usable);
    return usable;
  }

  @Override
  public AppendFile openForAppend(String file) throws IOException {
    usableBytes();
    return super.openForAppend(file);
  }

  /** Returns the disk as the next process finds it after this one was killed. */
  SmallDisk afterKill() {
    return new SmallDisk(files.copy(), capacity);
  }
}
