package dev.troupe.log.segment;

import dev.troupe.log.storage.Storage;
import dev.troupe.log.wal.CorruptLogException;
import dev.troupe.log.wal.FileWindow;
import dev.troupe.log.wal.RecordFrame;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;

/**
 * Reads records by address, concurrently with the thread that writes the log. Keeps one file open
 * and reads ahead, so neighboring records are cheap. Not thread-safe.
 */
public final class LogReader implements Closeable {

  // The read-ahead stays small for scattered records and grows for sequential ones.
  private static final int MIN_READ_AHEAD_BYTES = 512;
  private static final int MAX_READ_AHEAD_BYTES = 64 << 10;

  private final SegmentedLog log;
  private final Storage storage;
  private final RecordFrame frame = new RecordFrame();
  private Segment segment;
  private FileWindow file;

  LogReader(SegmentedLog log, Storage storage) {
    this.log = log;
    this.storage = storage;
  }

  /**
   * Returns the payload of the record at this address, valid until the next call.
   *
   * @param offset an address returned by {@link SegmentedLog#append}
   * @throws UnknownOffsetException if its segment was deleted, or it is not committed yet
   * @throws CorruptLogException if the record is corrupt, or the offset is not a record's address
   */
  public ByteBuffer read(long offset) throws IOException {
    log.checkUsable();
    select(offset);
    long position = offset - segment.base();
    if (position < SegmentFormat.HEADER_BYTES) {
      throw noRecord(position);
    }
    return frame
        .read(file, segment.base(), position, segment.size())
        .orElseThrow(() -> noRecord(position));
  }

  private CorruptLogException noRecord(long position) {
    return SegmentFormat.corrupt(
        storage, segment.base(), position, "the record there fails its checksum");
  }

  private void select(long offset) throws IOException {
    Segment found =
        log.find(offset).orElseThrow(() -> new UnknownOffsetException(storage.describe(), offset));
    if (file == null || found.base() != segment.base()) {
      close();
      segment = found;
      try {
        file =
            new FileWindow(
                storage.openForRead(found.file()),
                MIN_READ_AHEAD_BYTES,
                MAX_READ_AHEAD_BYTES,
                () -> segment.size());
      } catch (NoSuchFileException deletedMeanwhile) {
        throw new UnknownOffsetException(storage.describe(), offset);
      }
      SegmentFormat.checkHeader(storage, file, found.base(), found.size());
    }
    segment = found;
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
