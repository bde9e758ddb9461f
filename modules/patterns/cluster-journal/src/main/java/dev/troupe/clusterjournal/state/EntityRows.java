package dev.troupe.clusterjournal.state;

import dev.troupe.clusterjournal.protocol.RowRequests;
import dev.troupe.journal.rows.Row;
import dev.troupe.journal.rows.RowChanges;
import dev.troupe.journal.store.ByteSink;
import dev.troupe.log.lsm.Entries;
import dev.troupe.log.lsm.LsmTree;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The rows of persistence ids. A row's value in the tree is its epoch as a variable-length number,
 * and then its bytes.
 *
 * <p>Expiring and erasing change only the id's {@link Mark}. Reads then skip those rows, and {@link
 * Compaction} drops them.
 */
record EntityRows(LsmTree tree, EntityEvents events) {
  /** Limits a reply, and the expired rows that it skips. A larger row is sent alone. */
  private static final int PAGE_BYTES = 64 << 10;

  /**
   * Sorts before the id's rows.
   *
   * @param generation is part of each row's key, and rises when the id is erased
   */
  record Mark(int generation, long version, long expiredEpoch) {
    static final Mark NONE = new Mark(0, 0, 0);

    static Mark of(byte[] stored) {
      var from = ByteBuffer.wrap(stored);
      return new Mark(from.getInt(), from.getLong(), from.getLong());
    }

    byte[] stored() {
      return new ByteSink().putInt(generation).putLong(version).putLong(expiredEpoch).toArray();
    }

    boolean isLive(byte[] key, byte[] value) {
      long epoch = ByteSink.varLong(ByteBuffer.wrap(value));
      return EntityKeys.rowGeneration(key) >= generation
          && (epoch == Row.PERMANENT || epoch > expiredEpoch);
    }
  }

  private Mark mark(EntityKeys keys) throws IOException {
    return tree.get(keys.rowMark()).map(Mark::of).orElse(Mark.NONE);
  }

  /** Applies the changes, and returns true, if they continue the stored version. */
  boolean apply(EntityKeys keys, List<RowChanges> all) throws IOException {
    Mark mark = mark(keys);
    if (all.getFirst().version() != mark.version() + 1) {
      return false;
    }
    long expired = mark.expiredEpoch();
    for (RowChanges changes : all) {
      changes.deletes().forEach(key -> tree.delete(keys.row(mark.generation(), key)));
      put(keys, mark, changes.puts());
      expired = Math.max(expired, changes.expiredEpoch());
    }
    tree.put(
        keys.rowMark(), new Mark(mark.generation(), all.getLast().version(), expired).stored());
    return true;
  }

  private void put(EntityKeys keys, Mark mark, List<Row> rows) {
    for (Row row : rows) {
      ByteBuffer epoch = new ByteSink().putVarLong(row.epoch()).bytes();
      var value =
          ByteBuffer.allocate(epoch.remaining() + row.value().length).put(epoch).put(row.value());
      tree.put(keys.row(mark.generation(), row.key()), value.array());
    }
  }

  void restore(RowRequests.Copy copy) throws IOException {
    var keys = new EntityKeys(copy.id());
    var mark = new Mark(mark(keys).generation(), copy.version(), 0);
    tree.put(keys.rowMark(), mark.stored());
    put(keys, mark, copy.rows());
  }

  void erase(EntityKeys keys) throws IOException {
    Mark mark = mark(keys);
    if (mark.version() > 0) {
      tree.put(keys.rowMark(), new Mark(mark.generation() + 1, 0, 0).stored());
    }
  }

  RowRequests.Result read(RowRequests.Get query) throws IOException {
    var page = new Page(query.id(), query.keys().size());
    for (String name : query.keys()) {
      byte[] key = page.keys.row(page.mark.generation(), name);
      Optional<byte[]> value = tree.get(key);
      if (value.isPresent() && !page.takes(key, value.get())) {
        return page.result(false);
      }
    }
    return page.result(true);
  }

  RowRequests.Result read(RowRequests.Scan query) throws IOException {
    var page = new Page(query.id(), query.limit());
    if (page.mark.version() == 0) {
      return page.result(true);
    }
    String first = Collections.max(List.of(query.prefix(), query.after() + '\0'));
    int generation = page.mark.generation();
    for (Entries at =
            tree.from(page.keys.row(generation, first), page.keys.row(generation, query.prefix()));
        at.next(); ) {
      if (!page.takes(at.key(), at.value())) {
        return page.result(false);
      }
    }
    return page.result(true);
  }

  private final class Page {
    private final EntityKeys keys;
    private final Mark mark;
    private final int limit;
    private final List<Row> rows = new ArrayList<>();
    private String last = "";
    private int bytes;

    Page(String id, int limit) throws IOException {
      this.keys = new EntityKeys(id);
      this.mark = mark(keys);
      this.limit = limit;
    }

    boolean takes(byte[] key, byte[] value) {
      var from = ByteBuffer.wrap(value);
      long epoch = ByteSink.varLong(from);
      var row =
          new Row(
              EntityKeys.rowName(key),
              Arrays.copyOfRange(value, from.position(), value.length),
              epoch);
      if (bytes > 0 && (rows.size() >= limit || bytes + row.bytes() > PAGE_BYTES)) {
        return false;
      }
      bytes += row.bytes();
      last = row.key();
      if (mark.isLive(key, value)) {
        rows.add(row);
      }
      return true;
    }

    RowRequests.Result result(boolean isComplete) throws IOException {
      return new RowRequests.Result(
          events.head(keys).token(),
          mark.version(),
          rows,
          isComplete ? Optional.empty() : Optional.of(last));
    }
  }
}
