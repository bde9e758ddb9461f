package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Archive.Section;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Query;
import dev.troupe.consensus.replicatedlog.Entry;
import dev.troupe.consensus.replicatedlog.Transcript;
import dev.troupe.log.lsm.LsmTree;
import dev.troupe.log.storage.Storage;
import dev.troupe.log.storage.StorageFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/** A group that is rebuilt from a backup in a temporary folder. Blocks, and is not thread-safe. */
@API(status = API.Status.INTERNAL)
public final class ReplayedGroup implements Closeable {

  private static final long FLUSH_BYTES = 8 << 20;

  private record Inline(int group) implements GroupFiles.Helper {
    @Override
    public void fetch(List<String> files) {
      throw new IllegalStateException("a backup has no peers");
    }

    @Override
    public void merge(LsmTree.Writing writing) {
      try {
        writing.write();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void damaged(GroupFiles files, IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }

  private final Storage folder;
  private final JournalMachine machine;
  private long unflushedBytes;

  public ReplayedGroup(int number, Storage folder) {
    this.folder = folder;
    this.machine = new JournalMachine(folder, new Inline(number), Duration.ZERO);
  }

  /** Loads a {@link TreeCopy}, or applies a transcript. */
  public void apply(Section section, InputStream data) throws IOException {
    if (section.whole()) {
      StorageFiles.delete(folder, any -> true);
      try (var tree = new LsmTree(folder, () -> (key, value) -> true, EntityKeys::family)) {
        tree.limitFileSize(JournalMachine.MAX_FILE_BYTES);
        machine.featureLevelIs(section.featureLevel());
        machine.restore(
            Journal.CODEC.bytes(
                new Journal.Files(tree.load(section.index(), TreeCopy.read(data)))));
      }
    } else {
      Transcript.read(data, this::apply);
    }
  }

  private void apply(Transcript part) {
    for (Entry entry : part.entries()) {
      if (entry.payload() instanceof Entry.NewMembers(var members)) {
        machine.featureLevelIs(members.featureLevel());
      } else if (entry.payload() instanceof Entry.Command command) {
        machine.apply(entry.index(), command.bytes().array());
        unflushedBytes += command.bytes().length();
      }
    }
    if (unflushedBytes >= FLUSH_BYTES) {
      unflushedBytes = 0;
      try {
        machine.beginSnapshot().writeTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      machine.snapshotSaved();
    }
  }

  /** Answers a query, also about slices that a split has sealed. */
  public <R> R read(Query query, Class<R> reply) throws IOException {
    return reply.cast(machine.read(query));
  }

  /** Deletes the files. */
  @Override
  public void close() throws IOException {
    machine.close();
    StorageFiles.delete(folder, any -> true);
  }
}
