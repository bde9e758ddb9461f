package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Archive.Data;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The state of a group as a backup stores it: the live entries of its tree in key order, each key
 * and value preceded by its length (4 bytes). For one thread at a time, which it blocks.
 */
@API(status = API.Status.INTERNAL)
public final class TreeCopy implements AutoCloseable {

  private static final int BATCH_BYTES = 1 << 20;

  private final LsmTree.Copy copy;
  private final GroupFiles files;
  private Optional<String> lastId = Optional.empty();
  private boolean hasEnded;

  TreeCopy(LsmTree.Copy copy, GroupFiles files) {
    this.copy = copy;
    this.files = files;
  }

  /** Returns the next entries, or empty after the last. */
  public Optional<Data> next() {
    var bytes = new ByteArrayOutputStream();
    int ids = 0;
    int events = 0;
    try (var to = new DataOutputStream(bytes)) {
      while (!hasEnded && to.size() < BATCH_BYTES && !(hasEnded = !copy.entries().next())) {
        byte[] key = copy.entries().key();
        byte[] value = copy.entries().value();
        for (byte[] field : List.of(key, value)) {
          to.writeInt(field.length);
          to.write(field);
        }
        events += EntityKeys.isEvent(key) ? 1 : 0;
        if (EntityKeys.provesEntity(key, value) && !EntityKeys.id(key).equals(lastId)) {
          lastId = EntityKeys.id(key);
          ids++;
        }
      }
    } catch (IOException e) {
      throw files.failure(e);
    }
    return Optional.of(new Data(bytes.toByteArray(), ids, events)).filter(it -> bytes.size() > 0);
  }

  @Override
  public void close() {
    copy.release().run();
  }

  static Entries read(InputStream stored) {
    return new Entries() {

      @Override
      public boolean next() throws IOException {
        byte[] key = field();
        byte[] value = field();
        return value != null && moveTo(key, value);
      }

      private byte[] field() throws IOException {
        byte[] length = stored.readNBytes(Integer.BYTES);
        return length.length == 0 ? null : stored.readNBytes(ByteBuffer.wrap(length).getInt());
      }
    };
  }
}
