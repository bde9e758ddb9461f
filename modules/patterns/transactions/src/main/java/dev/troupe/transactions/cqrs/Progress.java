package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.offsets.Cursor;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * How far a generation has read, as one transaction finds it in {@code troupe_views}. Each change
 * is a compare-and-set on the number of events.
 *
 * @param hasSubBatches whether workers may have applied events after the cursor; see {@link
 *     SubBatches}
 */
record Progress(
    Connection connection,
    String views,
    Generation generation,
    Cursor cursor,
    boolean hasSubBatches) {
  /**
   * Ends {@code seen_to} while events wait or there are sub-batches, and {@code version} is then
   * stored inverted. A release that would lose or repeat those events finds another version, so it
   * rebuilds the view instead.
   */
  static final String WAITING = "|waiting";

  static Progress read(Connection connection, String views, Generation it) throws SQLException {
    Sql.Row<Progress> progress =
        row ->
            new Progress(connection, views, it, Cursor.parse(row.getString(1)), row.getLong(2) < 0);
    String sql = "SELECT seen_to, events FROM %s WHERE name = ? AND number = ?".formatted(views);
    var rows = Sql.select(connection, progress, sql, it.view(), it.number());
    return rows.isEmpty()
        ? new Progress(connection, views, it, Cursor.parse(""), false)
        : rows.getFirst();
  }

  /**
   * Returns false if earlier sub-batches remain, or another process has advanced the generation.
   */
  boolean beginSubBatches() throws SQLException {
    return !hasSubBatches && set(~generation.events(), cursor, true);
  }

  List<SubBatches.Applied> closeSubBatches() throws SQLException {
    return hasSubBatches ? new SubBatches(connection, generation).close() : List.of();
  }

  /** Returns false if the generation has advanced or was replaced meanwhile. */
  boolean advance(long events, Cursor to, List<SubBatches.Applied> subBatches, boolean hasWaiting)
      throws SQLException {
    if (subBatches.stream().anyMatch(it -> Cursor.compare(to, it.upTo()) < 0)) {
      return set(~events, to, true);
    }
    if (!subBatches.isEmpty()) {
      new SubBatches(connection, generation).clear();
    }
    return set(events, to, hasWaiting);
  }

  private boolean set(long events, Cursor to, boolean isMarked) throws SQLException {
    int version = isMarked ? ~generation.version() : generation.version();
    return update(
        "version = ?, events = ?, seen_to = ?",
        version,
        events,
        to.text() + (isMarked ? WAITING : ""));
  }

  /** Returns false if the generation has advanced or was replaced meanwhile. */
  boolean become(Generation.State state) throws SQLException {
    return update("state = ?", state.name());
  }

  private boolean update(String assignments, Object... values) throws SQLException {
    String sql =
        "UPDATE %s SET %s WHERE name = ? AND number = ? AND events = ? AND state <> 'REPLACED'";
    long expected = hasSubBatches ? ~generation.events() : generation.events();
    var all =
        Stream.concat(
            Stream.of(values), Stream.of(generation.view(), generation.number(), expected));
    return Sql.run(connection, sql.formatted(views, assignments), all.toArray()) == 1;
  }
}
