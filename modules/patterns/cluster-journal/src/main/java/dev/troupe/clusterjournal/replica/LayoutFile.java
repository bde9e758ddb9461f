package dev.troupe.clusterjournal.replica;

import dev.troupe.clusterjournal.protocol.Admin.Layout;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.log.storage.ChecksummedFile;
import dev.troupe.log.storage.CorruptFileException;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The file {@code member} in a group's folder. Its existence says that this node has had the
 * group's log. Its content is a copy of the {@link Layout} in that log, which is needed before the
 * log can be replayed, and when a changed setting hides the log. Older builds left it empty.
 */
@API(status = API.Status.INTERNAL)
public final class LayoutFile {

  private static final String NAME = "member";
  private static final long MAGIC = 0x54726f7570654c59L; // "TroupeLY"

  private LayoutFile() {}

  /** Returns whether this folder belongs to a member. Still older builds wrote only tables. */
  public static boolean isMember(Storage storage) throws IOException {
    return storage.list().stream().anyMatch(file -> file.equals(NAME) || file.endsWith(".table"));
  }

  public static Layout read(Storage storage, int group) throws IOException {
    try {
      return (Layout) Journal.CODEC.message(ChecksummedFile.read(storage, NAME, MAGIC).bytes());
    } catch (NoSuchFileException | CorruptFileException e) {
      return isMember(storage) ? Layout.NONE.with(group, List.of()) : Layout.NONE;
    }
  }

  public static void write(Storage storage, Layout layout) throws IOException {
    new ChecksummedFile(MAGIC, 1, ByteBuffer.wrap(Journal.CODEC.bytes(layout)))
        .write(storage, NAME);
  }
}
