package dev.troupe.transactions.jdbc;

import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.apiguardian.api.API;

/**
 * Deduplicates messages inside the consumer's own transaction, on PostgreSQL or H2. The id commits
 * together with the message's effects, so those are applied exactly once. All methods block.
 *
 * <p>An inbox can also cancel a saga's step by its key, for {@code compensatedBy}. In one
 * transaction, add the compensation's own idempotency key, and then its {@code stepId()}. Undo the
 * step only if the first is new and the second is not. If the step's id is new, the step has not
 * committed, and will now skip its work. A compensation cannot see a step whose id was evicted, so
 * keep the ids for longer than any saga runs or stays parked.
 *
 * @param consumer a stable name; each consumer has its own ids
 */
@API(status = API.Status.STABLE)
public record SqlInbox(String consumer) {
  /** Creates the table that all consumers share. Add it to your migrations. */
  public static final String CREATE_TABLE =
      """
      CREATE TABLE IF NOT EXISTS troupe_inbox (consumer VARCHAR NOT NULL, id VARCHAR NOT NULL, \
      received TIMESTAMP WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (consumer, id))""";

  private static final String UNIQUE_VIOLATION = "23505";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration EVICTION_TIMEOUT = Duration.ofHours(1);

  /**
   * Records a message in the current transaction. It waits up to a minute for another transaction
   * that has recorded the same id.
   *
   * <p>Roll the transaction back on any exception. The Spring Boot starter does that for a
   * {@code @Transactional} method.
   *
   * @param id such as {@code Message.uniqueId()} or an {@code Idempotency-Key} header
   * @return false for a duplicate: skip its effects, and acknowledge it
   * @throws IllegalStateException if the connection auto-commits, or if the Spring Boot starter
   *     finds that a {@code @Transactional} method runs without its transaction. Also if the id is
   *     that of a saga's step which was undone over a week ago, because a new saga then has the key
   *     of an expired one
   */
  public boolean add(Connection connection, String id) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "The connection auto-commits, so a crash would lose the message. Call setAutoCommit(false) first");
    }
    InboxListener.adding(connection);
    boolean isNew = insert(connection, id);
    if (isNew) {
      InboxListener.added(consumer, id);
    } else if (wasUndoneLongAgo(connection, id)) {
      throw new IllegalStateException(
          "The step '%s' was done and undone over a week ago, by an earlier saga with the same key, so it cannot be skipped now. Give each saga a new key"
              .formatted(id));
    }
    return isNew;
  }

  /** A late attempt also finds its step undone, but never a week later. */
  private boolean wasUndoneLongAgo(Connection connection, String id) throws SQLException {
    String undone = "SELECT id FROM troupe_inbox WHERE consumer = ? AND id IN (?, ?, ?, ?)";
    String longAgo = " AND received < CURRENT_TIMESTAMP - INTERVAL '7' DAY";
    // A step with several calls appends a part to its key, and so does its compensation.
    int part = Math.max(0, id.lastIndexOf('/'));
    Object[] values = {
      consumer,
      id + "/undo",
      id + "/undo-result",
      id.substring(0, part) + "/undo" + id.substring(part),
      id.substring(0, part) + "/undo-result" + id.substring(part)
    };
    // A table of the user's own may lack the column "received", so it is read only if needed.
    return !Sql.select(connection, undone, values).isEmpty()
        && !Sql.select(connection, undone + longAgo, values).isEmpty();
  }

  private boolean insert(Connection connection, String id) throws SQLException {
    String insert = "INSERT INTO troupe_inbox (consumer, id) VALUES (?, ?)";
    // On PostgreSQL, a failed statement would abort the caller's transaction.
    String onConflict = Sql.isPostgres(connection) ? " ON CONFLICT DO NOTHING" : "";
    try {
      return Sql.runWithin(TIMEOUT, connection, insert + onConflict, consumer, id) == 1;
    } catch (SQLException e) {
      if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Deletes the ids that were received before this time, and returns their number. Their duplicates
   * then count as new. It fails after an hour.
   */
  public int evictBefore(Connection connection, Instant time) throws SQLException {
    String delete = "DELETE FROM troupe_inbox WHERE consumer = ? AND received < ?";
    return Sql.runWithin(
        EVICTION_TIMEOUT, connection, delete, consumer, time.atOffset(ZoneOffset.UTC));
  }
}
