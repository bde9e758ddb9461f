package dev.troupe.journal.tools;

import dev.troupe.journal.store.JournalRecord;
import dev.troupe.journal.store.StoreSettings;
import dev.troupe.log.segment.LogVerifier;
import dev.troupe.log.storage.Storage;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * Derives facts from the names and first bytes of a journal's files, even if the rest is corrupt.
 */
@API(status = API.Status.INTERNAL)
public final class JournalFolder {

  private static final Pattern CHECKPOINT = Pattern.compile("index-(\\d{20})\\.checkpoint");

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

  /** Checks the structure without trusting any length, since another log may hold anything. */
  private static boolean isRecord(ByteBuffer record) {
    try {
      int version = record.get();
      int kind = record.get();
      if (version != JournalRecord.VERSION || kind < JournalRecord.WRITE) {
        return false;
      }
      if (kind == JournalRecord.EPOCH) {
        return record.remaining() == JournalRecord.Epoch.BYTES - 2;
      }
      skip(record, kind == JournalRecord.MOVED ? Long.BYTES : 0);
      skip(record, record.getInt()); // the persistence id
      if (kind == JournalRecord.ERASURE) {
        return !record.hasRemaining();
      }
      skip(record, Long.BYTES);
      if (kind == JournalRecord.DELETION) {
        skip(record, Long.BYTES);
      } else {
        for (int left = record.getInt(); left > 0; left--) {
          skip(record, record.getInt());
        }
      }
      return kind <= JournalRecord.MOVED && !record.hasRemaining();
    } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException another) {
      return false;
    }
  }

  private static void skip(ByteBuffer record, int bytes) {
    record.position(Math.addExact(record.position(), Math.max(0, bytes)));
  }

  /**
   * Returns an offset below which the log was durable, from the names of the checkpoints; 0 if
   * there is none.
   */
  public static long durable(Storage folder) throws IOException {
    return indexes(folder, 0).stream().mapToLong(JournalFolder::offset).max().orElse(0);
  }

  /**
   * Renames every checkpoint past the end of the log, which would prevent the journal from opening.
   *
   * @return their new names
   */
  public static List<String> putAsideIndexes(Storage folder, long end) throws IOException {
    List<String> names = indexes(folder, end);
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

  private static List<String> indexes(Storage folder, long above) throws IOException {
    return folder.list().stream()
        .filter(name -> CHECKPOINT.matcher(name).matches() && offset(name) > above)
        .toList();
  }

  private static long offset(String name) {
    Matcher matcher = CHECKPOINT.matcher(name);
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
  }
}
