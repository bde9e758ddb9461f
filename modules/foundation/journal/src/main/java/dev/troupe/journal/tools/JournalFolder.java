package dev.troupe.journal.tools;

import dev.troupe.journal.store.Checkpoints;
import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.segment.LogVerifier;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Derives facts from the names and first bytes of a journal's files, even if the rest is corrupt.
 */
@API(status = API.Status.INTERNAL)
public final class JournalFolder {

  private JournalFolder() {}

  /** Stops the scan of a log after the first record. */
  private static final class Answer extends IOException {
    private static final long serialVersionUID = 1;
    private final boolean isJournal;

    Answer(boolean isJournal) {
      this.isJournal = isJournal;
    }
  }

  /**
   * Returns whether the log in this folder is a journal's, rather than an application's own log.
   */
  public static boolean isJournal(Storage folder) throws IOException {
    if (durable(folder) > 0) {
      return true;
    }
    try {
      LogVerifier.verify(
          folder,
          (offset, record) -> {
            throw new Answer(isRecord(record));
          });
      return false;
    } catch (Answer answer) {
      return answer.isJournal;
    }
  }

  /** Another log may hold anything, so this relies on a decoder that trusts no length. */
  private static boolean isRecord(ByteBuffer record) {
    try {
      JournalRecord.decode(record);
      return !record.hasRemaining();
    } catch (IOException | BufferUnderflowException | IllegalArgumentException another) {
      return false;
    }
  }

  /**
   * Returns an offset below which the log was durable, from the names of the checkpoints; 0 if
   * there is none.
   */
  public static long durable(Storage folder) throws IOException {
    return Checkpoints.durable(folder);
  }

  /**
   * Renames every checkpoint past the end of the log, which would prevent the journal from opening.
   *
   * @return their new names
   */
  public static List<String> putAsideIndexes(Storage folder, long end) throws IOException {
    var names =
        Checkpoints.names(folder).stream().filter(it -> Checkpoints.offsetOf(it) > end).toList();
    for (String name : names) {
      folder.rename(name, name + ".damaged");
    }
    folder.forceFolder();
    return names.stream().map(name -> name + ".damaged").toList();
  }

  /**
   * Records that each Raft log in this journal may have lost its last events. Its member finds a
   * sequence number without an event, and gives up its vote.
   */
  public static void markRaftLogsTruncated(Storage folder) throws IOException {
    try (var store = JournalView.open(folder, StoreSettings.defaults(), warning -> {})) {
      for (String id : store.ids(0, store.idSlots())) {
        if (id.startsWith("replicated-log-")) {
          store.write(
              new JournalRecord.Deletion(id, store.deletedTo(id), store.highestSequenceNr(id) + 1));
        }
      }
      store.commit();
    }
  }
}
