package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.clusterjournal.protocol.Split.Cursor;
import dev.troupe.clusterjournal.protocol.Split.Parcel;
import dev.troupe.clusterjournal.protocol.Split.Piece;
import dev.troupe.clusterjournal.protocol.Split.ReadParcel;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Copies the keys of some slices to another group's tree while they keep changing. Every change is
 * also recorded in a change log, which sorts after all other keys. One scan of the tree therefore
 * yields the existing data, followed by all later changes in order.
 *
 * <p>The key of such a note is two bytes 0xff, the letter z, the index of the log entry (8 bytes),
 * and the changed key. Its value is the new value followed by a zero byte, or empty for a deletion.
 */
record SliceTransfer(LsmTree tree, PositionIndex order) {

  private static final int NOTE = 3 + Long.BYTES;

  /** The encoding overhead of a piece. */
  private static final int FRAME_BYTES = 40;

  /**
   * Bounds the data skipped per parcel, in parcel sizes. The member does nothing else meanwhile.
   */
  private static final int MAX_SKIPPED = 8;

  static boolean isNote(byte[] key) {
    return key[0] == -1 && key[1] == -1 && key[2] == 'z';
  }

  /** Returns the changed key of a note, or any other key unchanged. */
  private static byte[] subject(byte[] key) {
    return isNote(key) ? Arrays.copyOfRange(key, NOTE, key.length) : key;
  }

  /** Returns the slice of a key. Group metadata is in slice 0, which never moves. */
  static int slice(byte[] key) {
    byte[] subject = subject(key);
    return EntityKeys.id(subject)
        .map(Slices::slice)
        .orElseGet(() -> Slices.slice(PositionIndex.position(subject)));
  }

  /**
   * @param value null for a deletion
   */
  void note(Slices moving, long index, byte[] key, byte[] value) {
    if (!isNote(key) && moving.has(slice(key))) {
      var note = ByteBuffer.allocate(NOTE + key.length).putShort((short) 0xffff).put((byte) 'z');
      tree.put(
          note.putLong(index).put(key).array(),
          value == null ? new byte[0] : Arrays.copyOf(value, value.length + 1));
    }
  }

  /**
   * @param isSealed whether the moving slices can no longer change
   */
  Parcel read(ReadParcel query, boolean isSealed) throws IOException {
    var pieces = new ArrayList<Piece>();
    Cursor next = query.from();
    int remaining = query.bytes();
    int passed = 0;
    Entries at = tree.from(next.key());
    boolean hasMore;
    while ((hasMore = at.next()) && passed < MAX_SKIPPED * query.bytes()) {
      byte[] key = at.key();
      byte[] value = at.value();
      int frame = FRAME_BYTES + key.length;
      if (query.share().slices().has(slice(key))) {
        int length = isNote(key) ? value.length - 1 : value.length;
        int from = Arrays.equals(key, next.key()) ? Math.min(next.offset(), value.length) : 0;
        if (frame + length - from > remaining && !pieces.isEmpty()) {
          break;
        }
        int to = Math.min(length, from + remaining);
        var bytes = length < 0 ? null : Arrays.copyOfRange(value, from, to);
        pieces.add(new Piece(subject(key), from, Optional.ofNullable(bytes)));
        remaining -= frame + to - from;
        if (to < length) {
          next = new Cursor(key, to);
          break;
        }
      } else {
        passed += frame + value.length;
      }
      next = new Cursor(Arrays.copyOf(key, key.length + 1), 0);
    }
    // These belong to no slice, and apply to the new group too.
    for (byte[] key : List.of(Consumers.KEY, PositionIndex.GAPS, Writers.KEY)) {
      tree.get(key).ifPresent(it -> pieces.add(new Piece(key, 0, Optional.of(it))));
    }
    return new Parcel(pieces, next, !hasMore, !hasMore && isSealed, order.newest());
  }

  /** Applies a parcel. If a value changed between two of its pieces, its note corrects it later. */
  void put(Parcel parcel) throws IOException {
    for (Piece piece : parcel.pieces()) {
      byte[] key = piece.key();
      if (piece.bytes().isEmpty()) {
        tree.delete(key);
      } else if (piece.offset() == 0) {
        tree.put(key, piece.bytes().get());
      } else { // compaction may have dropped the first piece of a deleted event
        tree.get(key).ifPresent(begun -> tree.put(key, joined(begun, piece.bytes().get())));
      }
    }
    order.pass(parcel.position());
  }

  private static byte[] joined(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }
}
