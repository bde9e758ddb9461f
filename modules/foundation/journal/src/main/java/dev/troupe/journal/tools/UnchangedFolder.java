package dev.troupe.journal.tools;

import dev.troupe.log.storage.AppendFile;
import dev.troupe.log.storage.ForwardingStorage;
import dev.troupe.log.storage.ReadFile;
import dev.troupe.log.storage.Storage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * A copy-on-write view of a folder: truncations and appends stay in memory. It lets tools open a
 * journal with a node's code without changing it. It lists no new files, which opening a journal
 * does not need. Not thread-safe.
 */
final class UnchangedFolder extends ForwardingStorage {

  /** The length of the prefix that is read from disk, and the bytes appended in memory. */
  private static final class Changed {
    private long kept;
    private final ByteArrayOutputStream added = new ByteArrayOutputStream();
  }

  private final Map<String, Changed> changes = new TreeMap<>();

  UnchangedFolder(Storage folder) {
    super(folder);
  }

  @Override
  public long size(String file) throws IOException {
    Changed changed = changes.get(file);
    return changed == null ? storage.size(file) : changed.kept + changed.added.size();
  }

  @Override
  public AppendFile openForAppend(String file) throws IOException {
    Changed changed = changed(file);
    return new AppendFile() {
      @Override
      public void append(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        changed.added.writeBytes(copy);
      }

      @Override
      public void force() {}

      @Override
      public void close() {}
    };
  }

  /** Also reads appended bytes, such as a header that recovery has rewritten. */
  @Override
  public ReadFile openForRead(String file) throws IOException {
    Changed changed = changes.get(file);
    if (changed == null || changed.kept > 0) {
      return storage.openForRead(file);
    }
    byte[] added = changed.added.toByteArray();
    return new ReadFile() {
      @Override
      public long size() {
        return added.length;
      }

      @Override
      public int read(ByteBuffer target, long position) {
        int count = (int) Math.max(0, Math.min(target.remaining(), added.length - position));
        target.put(added, (int) position, count);
        return count;
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public void truncate(String file, long size) throws IOException {
    changed(file).kept = size;
  }

  @Override
  public void rewrite(String file, long from) {}

  @Override
  public void rename(String from, String to) {}

  @Override
  public void delete(String file) {}

  @Override
  public void forceFolder() {}

  private Changed changed(String file) throws IOException {
    Changed changed = changes.get(file);
    if (changed == null) {
      changed = new Changed();
      changed.kept = storage.list().contains(file) ? storage.size(file) : 0;
      changes.put(file, changed);
    }
    return changed;
  }
}
