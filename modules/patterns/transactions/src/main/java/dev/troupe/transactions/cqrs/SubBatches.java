package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.offsets.Cursor;
import dev.troupe.transactions.placement.Workers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * Records what the workers have applied ahead of a generation's cursor, in the table {@code
 * troupe_sub_batches} of its schema. A <em>sub-batch</em> is one worker's part of a batch.
 *
 * <ol>
 *   <li>The writer <em>opens</em> a row for each sub-batch.
 *   <li>A worker <em>completes</em> its row in the transaction in which it applies the events.
 *   <li>The writer <em>closes</em> the sub-batches: it deletes the incomplete rows, so that a late
 *       worker must roll back. It applies the events that no row covers, and advances the cursor.
 * </ol>
 *
 * <p>While there are rows, {@code troupe_views.events} is stored inverted. That fences every writer
 * that has not seen them. Each row has its number of workers, so the next writer may have another.
 */
record SubBatches(Connection connection, Generation generation) {
  /** The events of this worker's slices are applied up to the cursor. */
  record Applied(int worker, int workers, Cursor upTo) {
    boolean covers(EventEnvelope event, Cursor position) {
      return Workers.of(event.persistenceId(), workers) == worker
          && Cursor.compare(position, upTo) <= 0;
    }
  }

  int create() throws SQLException {
    return run(
        "CREATE TABLE IF NOT EXISTS %s (events BIGINT, worker INTEGER, workers INTEGER, up_to VARCHAR(100), PRIMARY KEY (events, worker))");
  }

  void open(int worker, int workers) throws SQLException {
    run("INSERT INTO %s VALUES (?, ?, ?, NULL)", generation.events(), worker, workers);
  }

  void complete(int worker, String upTo) throws SQLException {
    String sql = "UPDATE %s SET up_to = ? WHERE events = ? AND worker = ? AND up_to IS NULL";
    if (run(sql, upTo, generation.events(), worker) == 0) {
      throw new SQLException("The view has continued without worker " + worker);
    }
  }

  List<Applied> close() throws SQLException {
    run("DELETE FROM %s WHERE up_to IS NULL");
    return Sql.select(
        connection,
        row -> new Applied(row.getInt(1), row.getInt(2), Cursor.parse(row.getString(3))),
        "SELECT worker, workers, up_to FROM " + table());
  }

  void clear() throws SQLException {
    run("DELETE FROM %s");
  }

  private int run(String sql, Object... values) throws SQLException {
    return Sql.run(connection, sql.formatted(table()), values);
  }

  private String table() throws SQLException {
    return Sql.quoted(connection, generation.schema()) + ".troupe_sub_batches";
  }
}
