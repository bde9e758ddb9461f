package dev.troupe.journal.store;

import dev.troupe.log.storage.UnusableDataException;
import dev.troupe.log.wal.BatchBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * What the journal logs.
 *
 * <p>Format, version 1 (big-endian): version (1 byte), kind (1), persistence id (length and UTF-8),
 * then for a write: first sequence number (8), number of events (4), events (length and bytes
 * each); for a deletion: deleted up to (8), highest sequence number (8). A write that the cleaner
 * has moved is of a kind of its own: before the persistence id it has the address that it had first
 * (8). An erasure ends after the persistence id. An epoch has no persistence id, but: start (8),
 * shift (8), whether the log holds durable states (1).
 */
@API(status = API.Status.INTERNAL)
public sealed interface JournalRecord {

  /** The version that is written. */
  int VERSION = 1;

  byte WRITE = 1;
  byte DELETION = 2;
  byte MOVED = 3;
  byte ERASURE = 4;
  byte EPOCH = 5;

  /** Returns the persistence id that it is about; empty for an epoch. */
  String persistenceId();

  /**
   * Events that are written atomically.
   *
   * @param first the sequence number of the first event; the others follow without a gap
   * @param events the serialized events
   */
  record Write(String persistenceId, long first, List<byte[]> events) implements JournalRecord {

    /** Leaves space in a batch of the log for the writes of other actors. */
    private static final long MAX_BYTES = BatchBuffer.MAX_BYTES - (8 << 20);

    public Write {
      ByteSink.requireWellFormed("persistence id", persistenceId);
      events = List.copyOf(events);
      if (events.isEmpty()) {
        throw new IllegalArgumentException("a write of " + persistenceId + " has no events");
      }
    }

    /** Returns the size in the log, to within a few percent if the id is ASCII. */
    long approximateBytes() {
      long bytes = persistenceId.length() + 26L;
      for (byte[] event : events) {
        bytes += Integer.BYTES + event.length;
      }
      return bytes;
    }

    /**
     * Rejects a write that the log would fail on, which would stop the journal for all actors.
     *
     * @param earlier the size of the actor's earlier writes in the same batch
     * @return the size of this write
     */
    public long requireFitsAfter(long earlier) {
      long bytes = approximateBytes() + 2L * persistenceId.length();
      if (earlier + bytes > MAX_BYTES) {
        throw new IllegalArgumentException(
            "%s writes %d bytes at once, but the limit is %d: split the write, or store the data elsewhere"
                .formatted(persistenceId, earlier + bytes, MAX_BYTES));
      }
      return bytes;
    }

    /** Returns the sequence number of the last event. */
    public long last() {
      return first + events.size() - 1;
    }
  }

  /**
   * Deletes all events of an id up to a sequence number.
   *
   * @param deletedTo the last deleted sequence number
   * @param highest the id's highest sequence number at that time, which this record preserves
   */
  record Deletion(String persistenceId, long deletedTo, long highest)
      implements JournalRecord, Head {}

  /** All records of the id that precede this one in the log are void. It is never moved. */
  record Erasure(String persistenceId) implements JournalRecord, Head {}

  /**
   * The start of a range of query offsets; see {@link Offsets}.
   *
   * @param start the first position of the epoch
   * @param shift what is added to its positions
   * @param holdsStates whether a write replaces the earlier ones of its id; tools, which have no
   *     settings, read this
   */
  record Epoch(long start, long shift, boolean holdsStates) implements JournalRecord, Head {

    /** The size of the record in the log. */
    public static final int BYTES = 19;

    @Override
    public String persistenceId() {
      return "";
    }

    void put(ByteSink sink) {
      sink.putLong(start).putLong(shift).putByte(holdsStates ? 1 : 0);
    }

    static Epoch read(ByteBuffer source) {
      return new Epoch(source.getLong(), source.getLong(), source.get() == 1);
    }
  }

  /** The part of a record that the index needs: everything but the events. */
  sealed interface Head {

    /**
     * @param position where the write was logged first; {@link #HERE}: where it is
     */
    record OfWrite(String persistenceId, long first, int count, long position) implements Head {
      public static final long HERE = -1;
    }
  }

  /** The bytes that are logged. */
  default ByteBuffer encode() {
    ByteSink sink = new ByteSink().putByte(VERSION);
    switch (this) {
      case Write write -> {
        sink.putByte(WRITE).putText(write.persistenceId());
        sink.putLong(write.first()).putInt(write.events().size());
        write.events().forEach(sink::putBytes);
      }
      case Deletion deletion -> {
        sink.putByte(DELETION).putText(deletion.persistenceId());
        sink.putLong(deletion.deletedTo()).putLong(deletion.highest());
      }
      case Erasure erasure -> sink.putByte(ERASURE).putText(erasure.persistenceId());
      case Epoch epoch -> epoch.put(sink.putByte(EPOCH));
    }
    return sink.bytes();
  }

  /** Reads the head of a record, and leaves the buffer where the events begin. */
  static Head decodeHead(ByteBuffer source) throws IOException {
    int version = source.get();
    int kind = source.get();
    if (version != VERSION || kind < WRITE || kind > EPOCH) {
      throw new UnusableDataException(
          "the journal has a record of version %d, kind %d; this build reads version %d: use the build that wrote it"
              .formatted(version, kind, VERSION));
    }
    if (kind == EPOCH) {
      return Epoch.read(source);
    }
    if (kind == ERASURE) {
      return new Erasure(ByteSink.text(source));
    }
    long position = kind == MOVED ? source.getLong() : Head.OfWrite.HERE;
    String persistenceId = ByteSink.text(source);
    return kind == DELETION
        ? new Deletion(persistenceId, source.getLong(), source.getLong())
        : new Head.OfWrite(persistenceId, source.getLong(), source.getInt(), position);
  }

  /**
   * Returns the bytes for a copy of a record. The copy of a write includes its original position.
   *
   * @param offset the current address of the record
   */
  static ByteBuffer moved(ByteBuffer record, long offset) {
    if (record.get(record.position() + 1) != WRITE) {
      return record;
    }
    ByteBuffer moved = ByteBuffer.allocate(record.remaining() + Long.BYTES);
    moved.put(record.get()).put(MOVED).putLong(offset);
    record.get();
    return moved.put(record).flip();
  }

  /** Reads a whole record. */
  static JournalRecord decode(ByteBuffer source) throws IOException {
    Head head = decodeHead(source);
    if (!(head instanceof Head.OfWrite write)) {
      return (JournalRecord) head; // the other records are their own heads
    }
    List<byte[]> events = new ArrayList<>();
    for (int i = 0; i < write.count(); i++) {
      events.add(ByteSink.bytes(source));
    }
    return new Write(write.persistenceId(), write.first(), events);
  }
}
