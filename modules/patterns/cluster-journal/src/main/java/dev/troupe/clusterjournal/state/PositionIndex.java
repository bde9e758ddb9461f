package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.Admin.Gap;
import dev.troupe.clusterjournal.protocol.Admin.Gaps;
import dev.troupe.clusterjournal.protocol.Journal;
import dev.troupe.clusterjournal.protocol.Journal.Kind;
import dev.troupe.clusterjournal.protocol.Journal.Ordered;
import dev.troupe.clusterjournal.protocol.Journal.OrderedPage;
import dev.troupe.clusterjournal.protocol.Journal.ReadOrder;
import dev.troupe.clusterjournal.protocol.Slices;
import dev.troupe.journal.store.ByteSink;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The index of a group's writes by position, for queries by tag and by slice. A position combines
 * the group's counter with the slice of the persistence id, so it is unique across groups.
 *
 * <p>Its keys sort after those of all ids: two bytes 0xff, the letter of a {@link Kind}, and the
 * position (8 bytes). The value is the sequence number (8), the id and the tags, each string
 * preceded by its length (4).
 */
final class PositionIndex {

  /** Loads what an entry refers to; empty if that was deleted. */
  @FunctionalInterface
  interface Content {
    Optional<byte[]> of(String id, long number, long position) throws IOException;
  }

  private static final byte[] COUNT = EntityKeys.ofGroup('n');

  /** The count to which a group without any write has skipped. */
  private static final byte[] EMPTY_AT = EntityKeys.ofGroup('k');

  /** Stored as {@code Admin.Gaps}. */
  static final byte[] GAPS = EntityKeys.ofGroup('o');

  /** The limit of a reply, which must fit into a frame. A larger event is sent alone. */
  private static final int PAGE_BYTES = 100_000;

  /** Bounds the work per reply, during which the member does nothing else. */
  private static final int MAX_READ = 100;

  private static final int MAX_SKIPPED = 5000;

  static final long MAX_LOST_WRITES = 1L << 32;

  private final LsmTree tree;
  private boolean indexesIds;
  private volatile WriteListener listener = (kind, position, id, number, tags) -> {};

  PositionIndex(LsmTree tree) {
    this.tree = tree;
  }

  void onWrite(WriteListener listener) {
    this.listener = listener;
  }

  private long count() throws IOException {
    return number(COUNT);
  }

  private long number(byte[] key) throws IOException {
    return tree.get(key).map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
  }

  private void count(long count) {
    tree.put(COUNT, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
  }

  /** Allocates the next position for this id. */
  long next(String id) throws IOException {
    long count = count() + 1;
    count(count);
    return count * Slices.COUNT + Slices.slice(id);
  }

  /** Makes all later positions higher than this one. */
  void pass(long position) throws IOException {
    count(Math.max(count(), position / Slices.COUNT));
  }

  /** After writes were lost, keeps later ones ahead of the offsets of consumers that saw them. */
  void skipLostPositions() throws IOException {
    boolean wasEmpty = isEmpty();
    count(count() + MAX_LOST_WRITES);
    if (wasEmpty) {
      tree.put(EMPTY_AT, ByteBuffer.allocate(Long.BYTES).putLong(count()).array());
    }
  }

  /** Returns whether nothing was ever written. */
  boolean isEmpty() throws IOException {
    return count() == number(EMPTY_AT)
        || gaps().equals(List.of(new Gap(0, count() * Slices.COUNT)));
  }

  List<Gap> gaps() throws IOException {
    return tree.get(GAPS).map(it -> ((Gaps) Journal.CODEC.message(it)).all()).orElse(List.of());
  }

  /** Replaces the gaps, and continues after the last one. */
  void gaps(List<Gap> gaps) throws IOException {
    tree.put(GAPS, Journal.CODEC.bytes(new Gaps(gaps)));
    pass(gaps.getLast().before());
  }

  /** From feature level 2, an id records where it is listed, so that it can be erased quickly. */
  void indexIds(boolean isEnabled) {
    indexesIds = isEnabled;
  }

  /** Lists a new id in {@link Kind#IDS} or {@link Kind#STATE_IDS}. */
  void list(Kind kind, String id) throws IOException {
    long position = next(id);
    put(kind, position, id, 0, List.of());
    if (indexesIds) {
      tree.put(
          new EntityKeys(id).listing(kind.letter()),
          ByteBuffer.allocate(Long.BYTES).putLong(position).array());
    }
  }

  /** Returns where an id is listed, if that was recorded. */
  Optional<Long> listing(Kind kind, EntityKeys keys) throws IOException {
    return tree.get(keys.listing(kind.letter())).map(it -> ByteBuffer.wrap(it).getLong());
  }

  /** Returns a position that is at least every allocated one, and below every future one. */
  long newest() throws IOException {
    return (count() + 1) * Slices.COUNT - 1;
  }

  private static byte[] key(Kind kind, long position) {
    return ByteBuffer.allocate(3 + Long.BYTES)
        .putShort((short) 0xffff)
        .put(kind.letter())
        .putLong(position)
        .array();
  }

  static boolean isCount(byte[] key) {
    return Arrays.equals(key, COUNT);
  }

  static boolean isOf(Kind kind, byte[] key) {
    return key[0] == -1 && key[1] == -1 && key[2] == kind.letter();
  }

  static long position(byte[] key) {
    return ByteBuffer.wrap(key).getLong(3);
  }

  void put(Kind kind, long position, String id, long number, List<String> tags) {
    var value = new ByteSink().putLong(number).putText(id);
    tags.forEach(value::putText);
    tree.put(key(kind, position), value.toArray());
    listener.written(kind, position, id, number, tags);
  }

  void remove(Kind kind, long position) {
    tree.delete(key(kind, position));
  }

  private static List<String> texts(ByteBuffer from) {
    var texts = new ArrayList<String>();
    while (from.hasRemaining()) {
      texts.add(ByteSink.text(from));
    }
    return texts;
  }

  /** Returns the tags of the entry at this position. */
  List<String> tags(Kind kind, long position) throws IOException {
    var value = ByteBuffer.wrap(tree.get(key(kind, position)).orElseThrow());
    value.getLong();
    List<String> idAndTags = texts(value);
    return idAndTags.subList(1, idAndTags.size());
  }

  OrderedPage read(ReadOrder query, Content content) throws IOException {
    checkOffset(query);
    var found = new ArrayList<Ordered>();
    int passed = 0;
    int read = 0;
    int bytes = 0;
    long seenTo = query.after();
    byte[] first = key(query.kind(), seenTo + 1);
    for (Entries at = tree.from(first, Arrays.copyOf(first, 3)); at.next(); ) {
      var value = ByteBuffer.wrap(at.value());
      long number = value.getLong();
      String id = ByteSink.text(value);
      var tags = texts(value);
      boolean isWanted = query.wanted().has(id, tags);
      if (isWanted ? read++ == MAX_READ : passed++ == MAX_SKIPPED) {
        return new OrderedPage(found, seenTo, newest());
      }
      Optional<byte[]> there =
          isWanted ? content.of(id, number, position(at.key())) : Optional.empty();
      bytes += there.map(it -> it.length + 3 * id.length()).orElse(0);
      if (bytes > PAGE_BYTES && !found.isEmpty()) {
        return new OrderedPage(found, seenTo, newest());
      }
      seenTo = position(at.key());
      if (there.isPresent()) {
        found.add(new Ordered(seenTo, id, number, there.get()));
      }
    }
    return new OrderedPage(found, newest(), newest());
  }

  /** The lists of ids have no offsets, and a restore lists ids inside a gap. */
  private void checkOffset(ReadOrder query) throws IOException {
    boolean hasOffsets = query.kind() == Kind.EVENTS || query.kind() == Kind.STATES;
    if (hasOffsets && gaps().stream().anyMatch(gap -> gap.contains(query.after()))) {
      throw new IllegalArgumentException(
          "offset %d is unknown to this journal. It belongs to another journal, or is newer than the backup that this one was restored from, so continuing could skip events. Rebuild the view from the start: troupe view rebuild NAME --reset"
              .formatted(query.after()));
    }
  }
}
