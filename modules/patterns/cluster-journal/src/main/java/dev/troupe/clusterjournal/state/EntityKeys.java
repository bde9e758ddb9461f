package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Journal.ChunkId;
import dev.troupe.clusterjournal.protocol.Journal.Found;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Snapshot;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The keys of one persistence id in the tree. A key is the id's length (2 bytes), its UTF-8, a
 * letter, and numbers (8 bytes each, 4 for a part). The letters are: a for the {@link Head}, which
 * sorts first; d for a durable state; e for an event; i and j for the position at which the id is
 * listed in the {@link PositionIndex}; p and q for a chunk of an event and of a state; s for a
 * snapshot; t for a part of a snapshot; u for the mark of the rows; v for a row, with its
 * generation (4 bytes) and its name. If a snapshot has several parts, its timestamp is between its
 * sequence number and the part number.
 */
@API(status = API.Status.INTERNAL)
public final class EntityKeys {

  /**
   * An id's highest sequence number, its deletion mark, and its latest claim.
   *
   * @param token see {@link Writers}; not stored if it is 0
   */
  public record Head(long highest, long deletedTo, long writer, long token) {

    public static final Head NONE = new Head(0, 0, 0, 0);

    Head with(long newHighest, long newDeletedTo) {
      return new Head(newHighest, newDeletedTo, writer, token);
    }

    Head claimedBy(long newWriter, long newToken) {
      return new Head(highest, deletedTo, newWriter, newToken);
    }

    public byte[] bytes() {
      var to = ByteBuffer.allocate((token == 0 ? 3 : 4) * Long.BYTES);
      to.putLong(highest).putLong(deletedTo).putLong(writer);
      return (token == 0 ? to : to.putLong(token)).array();
    }

    public static Head of(byte[] bytes) {
      var from = ByteBuffer.wrap(bytes);
      return new Head(
          from.getLong(), from.getLong(), from.getLong(), from.hasRemaining() ? from.getLong() : 0);
    }
  }

  /**
   * @param position in the {@link PositionIndex} of the group
   */
  record StoredEvent(long position, byte[] bytes) {

    byte[] stored() {
      return ByteBuffer.allocate(Long.BYTES + bytes.length).putLong(position).put(bytes).array();
    }

    static long position(byte[] stored) {
      return ByteBuffer.wrap(stored).getLong();
    }

    static StoredEvent of(byte[] stored) {
      return new StoredEvent(
          position(stored), Arrays.copyOfRange(stored, Long.BYTES, stored.length));
    }
  }

  /** The size of a sequence number. */
  private static final int NUMBER = Long.BYTES;

  /**
   * In characters. Ids may be user input, and a key that the tree rejects would stop all members.
   */
  public static final int MAX_ID_LENGTH = 4096;

  private final byte[] id;

  public EntityKeys(String persistenceId) {
    byte[] text = persistenceId.getBytes(StandardCharsets.UTF_8);
    id = ByteBuffer.allocate(2 + text.length).putShort((short) text.length).put(text).array();
  }

  private ByteBuffer key(char letter, int more) {
    return ByteBuffer.allocate(id.length + 1 + more).put(id).put((byte) letter);
  }

  public byte[] head() {
    return key('a', 0).array();
  }

  public byte[] event(long number) {
    return key('e', NUMBER).putLong(number).array();
  }

  public byte[] snapshot(long number) {
    return key('s', NUMBER).putLong(number).array();
  }

  /**
   * Returns the key of a part. With several parts it includes the timestamp, so that an incomplete
   * snapshot cannot overwrite a complete one of the same sequence number.
   */
  byte[] part(Found of, int part) {
    Snapshot snapshot = of.snapshot();
    return of.parts() == 1
        ? formerPart(snapshot.number(), part)
        : key('t', 2 * NUMBER + Integer.BYTES)
            .putLong(snapshot.number())
            .putLong(snapshot.at())
            .putInt(part)
            .array();
  }

  /** Returns the key without a timestamp, which older files use for all parts. */
  byte[] formerPart(long number, int part) {
    return key('t', NUMBER + Integer.BYTES).putLong(number).putInt(part).array();
  }

  public byte[] chunk(ChunkId chunk) {
    return key(chunk.ofState() ? 'q' : 'p', 2 * NUMBER + Integer.BYTES)
        .putLong(chunk.number())
        .putLong(chunk.upload())
        .putInt(chunk.index())
        .array();
  }

  /** Returns the chunk that any key of the tree belongs to, if it is a chunk's key. */
  public static Optional<ChunkId> chunk(byte[] key) {
    byte letter = letter(key);
    if (letter != 'p' && letter != 'q') {
      return Optional.empty();
    }
    var from = ByteBuffer.wrap(key).position(idLength(key) + 1);
    return Optional.of(new ChunkId(letter == 'q', from.getLong(), from.getLong(), from.getInt()));
  }

  public byte[] state() {
    return key('d', 0).array();
  }

  byte[] rowMark() {
    return key('u', 0).array();
  }

  byte[] row(int generation, String name) {
    byte[] text = swapLeadBytes(name.getBytes(StandardCharsets.UTF_8));
    return key('v', Integer.BYTES + text.length).putInt(generation).put(text).array();
  }

  static int rowGeneration(byte[] key) {
    return ByteBuffer.wrap(key).getInt(idLength(key) + 1);
  }

  static String rowName(byte[] key) {
    byte[] text = Arrays.copyOfRange(key, idLength(key) + 1 + Integer.BYTES, key.length);
    return new String(swapLeadBytes(text), StandardCharsets.UTF_8);
  }

  /**
   * Swaps 0xee and 0xef with 0xfe and 0xff, so that UTF-8 sorts as Java's strings do: with
   * surrogates before U+E000.
   */
  private static byte[] swapLeadBytes(byte[] text) {
    for (int i = 0; i < text.length; i++) {
      if ((text[i] & 0xee) == 0xee) {
        text[i] ^= 0x10;
      }
    }
    return text;
  }

  public static boolean isRowMark(byte[] key) {
    return letter(key) == 'u';
  }

  public static boolean isRow(byte[] key) {
    return letter(key) == 'v';
  }

  byte[] listing(byte letter) {
    return key((char) letter, 0).array();
  }

  /** Returns the prefix of each {@link #family} of this id, except that of its events. */
  List<byte[]> familiesWithoutEvents() {
    return "adijpqst".chars().mapToObj(letter -> key((char) letter, 0).array()).toList();
  }

  /** Returns a key that sorts after all keys of this id. */
  public byte[] end() {
    return key((char) 0xff, 0).array();
  }

  /** Returns the id that a key belongs to, or empty for a key of the {@link PositionIndex}. */
  public static Optional<String> id(byte[] key) {
    int length = Short.toUnsignedInt(ByteBuffer.wrap(key).getShort());
    return length == 0xffff
        ? Optional.empty()
        : Optional.of(new String(key, 2, length, StandardCharsets.UTF_8));
  }

  /**
   * Returns the prefix shared by all keys of the same id and kind, or else the key itself. The
   * order of events and the change log of a split are only scanned, so each is one family and takes
   * no space in the Bloom filters. Each row is a family of its own, because most lookups find none.
   */
  static byte[] family(byte[] key) {
    if (PositionIndex.isOf(Kind.EVENTS, key) || SliceTransfer.isNote(key)) {
      return Arrays.copyOf(key, 3);
    }
    int end = key.length < 2 ? 0 : 3 + Short.toUnsignedInt(ByteBuffer.wrap(key).getShort());
    return end > 0 && end < key.length && !isRow(key) ? Arrays.copyOf(key, end) : key;
  }

  /** The number in the key of an event or a snapshot. */
  static long number(byte[] key) {
    return ByteBuffer.wrap(key).getLong(idLength(key) + 1);
  }

  /** Accepts any key of the tree. */
  static boolean isHead(byte[] key) {
    return letter(key) == 'a';
  }

  /** Returns a key for data of the whole group. Such keys look like those of the empty id. */
  static byte[] ofGroup(char letter) {
    if ("adeijpqstuv".indexOf(letter) >= 0) {
      throw new IllegalArgumentException("'%c' is the letter of an entity's key".formatted(letter));
    }
    return new byte[] {0, 0, (byte) letter};
  }

  /** Returns whether an entry shows that its id has had an event, or has a state or a snapshot. */
  static boolean provesEntity(byte[] key, byte[] value) {
    return isState(key) || letter(key) == 's' || isHead(key) && Head.of(value).highest() > 0;
  }

  static boolean isState(byte[] key) {
    return letter(key) == 'd';
  }

  /**
   * Returns the length of a key up to its letter. It exceeds a key of the {@link PositionIndex}.
   */
  static int idLength(byte[] key) {
    return 2 + Short.toUnsignedInt(ByteBuffer.wrap(key).getShort());
  }

  static boolean isEvent(byte[] key) {
    return letter(key) == 'e';
  }

  /**
   * @param head the key of the most recent head in a scan
   */
  static boolean isDeletedEvent(byte[] key, byte[] head, long deletedTo) {
    int end = key.length - 1 - NUMBER;
    return isEvent(key)
        && Arrays.equals(key, 0, end, head, 0, Math.max(0, head.length - 1))
        && ByteBuffer.wrap(key).getLong(end + 1) <= deletedTo;
  }

  private static byte letter(byte[] key) {
    int at = idLength(key);
    return at < key.length ? key[at] : 0;
  }
}
