package dev.troupe.transactions.cqrs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.core.sql.Sql;
import dev.troupe.journal.EventCodec;
import dev.troupe.transactions.offsets.Envelopes;
import dev.troupe.transactions.offsets.Offsets;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.query.EventEnvelope;

/**
 * The events that a generation has read but not applied, in two tables of its schema that are
 * created at the first failure. {@code troupe_waiting} has copies of the events, because the
 * journal may delete them. {@code troupe_failed} has one row per persistence id, for the first of
 * them. Every change locks that row first. An event's <em>ordinal</em> is its number in the
 * generation.
 */
record FailedEvents(Connection connection, Generation generation) {

  /**
   * The first waiting event of a persistence id.
   *
   * @param entity the persistence id, escaped for SQL
   */
  record Head(String entity, long ordinal, int attempts, String reason) {}

  /** A waiting event. */
  record Stored(long ordinal, EventEnvelope event) {
    String describe() {
      return "event %d of %s".formatted(event.sequenceNr(), event.persistenceId());
    }
  }

  static boolean exist(Connection connection, String views, Generation it) throws SQLException {
    return new Schemas(connection, views).hasTable(it, "troupe_failed");
  }

  static String id(Generation generation, long ordinal) {
    return generation.number() + "-" + ordinal;
  }

  /** {@code due} is the time of the next attempt, or the time since which it is a dead letter. */
  int create() throws SQLException {
    run(
        """
        CREATE TABLE IF NOT EXISTS $.troupe_waiting (entity VARCHAR NOT NULL, ordinal BIGINT NOT NULL, \
        sequence_nr BIGINT, seen_at VARCHAR(100), written BIGINT, event BYTEA, PRIMARY KEY (entity, ordinal))""");
    return run(
        """
        CREATE TABLE IF NOT EXISTS $.troupe_failed (entity VARCHAR PRIMARY KEY, ordinal BIGINT UNIQUE, \
        waiting BIGINT, attempts INTEGER, dead BOOLEAN, due BIGINT, reason VARCHAR)""");
  }

  /** Makes an event the head of its persistence id, before it is {@linkplain #append appended}. */
  void begin(Stored it) throws SQLException {
    run("INSERT INTO $.troupe_failed VALUES (?, ?, 0, 0, FALSE, 0, '')", entity(it), it.ordinal());
  }

  /** Stores an event if its persistence id has a head, and returns whether it did. */
  boolean append(Stored it, EventCodec codec) throws SQLException {
    if (run("UPDATE $.troupe_failed SET waiting = waiting + 1 WHERE entity = ?", entity(it)) == 0) {
      return false;
    }
    EventEnvelope event = it.event();
    run(
        "INSERT INTO $.troupe_waiting VALUES (?, ?, ?, ?, ?, ?)",
        entity(it),
        it.ordinal(),
        event.sequenceNr(),
        Offsets.text(event.offset()),
        event.timestamp(),
        encode(event, codec));
    return true;
  }

  static byte[] encode(EventEnvelope event, EventCodec codec) {
    var plain = PersistentRepr.apply(event.event(), 0, "", "", false, null, "");
    return event.event() instanceof EventCodec.Unreadable unreadable
        ? unreadable.encoded()
        : codec.encode(event.getEventMetaData().map(plain::withMetadata).orElse(plain));
  }

  List<String> persistenceIds() throws SQLException {
    return select(
        row -> URLDecoder.decode(row.getString(1), UTF_8), "SELECT entity FROM $.troupe_failed");
  }

  boolean hasAnyUpTo(String persistenceId, long sequenceNr) throws SQLException {
    String sql = "SELECT 1 FROM $.troupe_waiting WHERE entity = ? AND sequence_nr <= ? LIMIT 1";
    return !select(row -> true, sql, URLEncoder.encode(persistenceId, UTF_8), sequenceNr).isEmpty();
  }

  private static String entity(Stored it) {
    return URLEncoder.encode(it.event().persistenceId(), UTF_8);
  }

  int failed(long ordinal, int attempts, boolean isDead, Instant due, String reason)
      throws SQLException {
    String sql =
        "UPDATE $.troupe_failed SET attempts = ?, dead = ?, due = ?, reason = ? WHERE ordinal = ?";
    return run(sql, attempts, isDead, due.toEpochMilli(), reason.replace('\0', '?'), ordinal);
  }

  /** Makes a straggler due at once, and says why it waits. */
  int slow(long ordinal, String event, int attempts) throws SQLException {
    return failed(
        ordinal, attempts, false, Instant.EPOCH, event + ": it is slow, and not applied yet");
  }

  /** Returns the heads to retry, the longest overdue first. */
  List<Head> due(Instant now, int max) throws SQLException {
    return heads("NOT dead AND due <= ? ORDER BY due, ordinal", now.toEpochMilli(), max);
  }

  List<Head> deadSince(long millis, int max) throws SQLException {
    return heads("dead AND due <= ? ORDER BY ordinal", millis, max);
  }

  Optional<Head> head(long ordinal) throws SQLException {
    return heads("ordinal = ?", ordinal, 1).stream().findFirst();
  }

  /** Returns the id of the first failed event, with its last failure. */
  Optional<String> problem() throws SQLException {
    var first = heads("reason <> ? ORDER BY ordinal", "", 1).stream().findFirst();
    return first.map(it -> id(generation, it.ordinal()) + ": " + it.reason());
  }

  private List<Head> heads(String condition, Object value, int max) throws SQLException {
    return select(
        row -> new Head(row.getString(1), row.getLong(2), row.getInt(3), row.getString(4)),
        "SELECT entity, ordinal, attempts, reason FROM $.troupe_failed WHERE "
            + condition
            + " LIMIT "
            + max,
        value);
  }

  /** Returns a head's event and those behind it. */
  List<Stored> events(Head head, int max, EventCodec codec) throws SQLException {
    String id = URLDecoder.decode(head.entity(), UTF_8);
    return select(
        row -> {
          var it = codec.decodeOfAnyBuild(id, row.getLong(2), row.getBytes(5));
          var offset = Offsets.parse(row.getString(3));
          return new Stored(row.getLong(1), Envelopes.of(it, offset, row.getLong(4)));
        },
        "SELECT ordinal, sequence_nr, seen_at, written, event FROM $.troupe_waiting WHERE entity = ? ORDER BY entity, ordinal LIMIT "
            + max,
        head.entity());
  }

  /** Locks a head, and returns false if it was applied or skipped meanwhile. */
  boolean lock(Head head) throws SQLException {
    return run("UPDATE $.troupe_failed SET due = due WHERE ordinal = ?", head.ordinal()) == 1;
  }

  /** Removes the events from a locked head up to an ordinal, and makes the next one due. */
  void remove(Head head, long upTo) throws SQLException {
    int removed =
        run("DELETE FROM $.troupe_waiting WHERE entity = ? AND ordinal <= ?", head.entity(), upTo);
    run(
        """
        UPDATE $.troupe_failed SET waiting = waiting - ?, attempts = 0, dead = FALSE, due = 0, reason = '', ordinal = \
        (SELECT w.ordinal FROM $.troupe_waiting w WHERE w.entity = ? ORDER BY w.entity, w.ordinal LIMIT 1) WHERE entity = ?""",
        removed,
        head.entity(),
        head.entity());
    run("DELETE FROM $.troupe_failed WHERE entity = ? AND waiting = 0", head.entity());
  }

  boolean skip(Head head) throws SQLException {
    boolean exists = lock(head);
    if (exists) {
      remove(head, head.ordinal());
    }
    return exists;
  }

  /** Redrives the dead letters in a range of ordinals, and returns their number. */
  int redrive(long from, long to) throws SQLException {
    return run(
        "UPDATE $.troupe_failed SET attempts = 0, dead = FALSE, due = 0 WHERE dead AND ordinal BETWEEN ? AND ?",
        from,
        to);
  }

  long waiting() throws SQLException {
    return numbers("SELECT SUM(waiting) FROM $.troupe_failed").getFirst();
  }

  long deadLetters() throws SQLException {
    return numbers("SELECT COUNT(*) FROM $.troupe_failed WHERE dead").getFirst();
  }

  List<Head> headsUpTo(long ordinal) throws SQLException {
    return heads("ordinal <= ? ORDER BY ordinal", ordinal, Integer.MAX_VALUE);
  }

  /** Returns whether an event has failed, or waits behind one that has. */
  boolean contains(Head head) throws SQLException {
    String sql = "SELECT 1 FROM $.troupe_waiting WHERE entity = ? AND ordinal = ?";
    return !select(row -> true, sql, head.entity(), head.ordinal()).isEmpty();
  }

  /** Returns the timestamp of the first event that is still retried, if there is one. */
  List<Long> oldest() throws SQLException {
    return numbers(
        "SELECT written FROM $.troupe_failed f JOIN $.troupe_waiting w ON f.entity = w.entity AND f.ordinal = w.ordinal WHERE NOT dead ORDER BY f.ordinal LIMIT 1");
  }

  private List<Long> numbers(String sql) throws SQLException {
    return select(row -> row.getLong(1), sql);
  }

  private <T> List<T> select(Sql.Row<T> row, String sql, Object... values) throws SQLException {
    return Sql.select(connection, row, qualified(sql), values);
  }

  private int run(String sql, Object... values) throws SQLException {
    return Sql.run(connection, qualified(sql), values);
  }

  private String qualified(String sql) throws SQLException {
    return sql.replace("$", Sql.quoted(connection, generation.schema()));
  }
}
