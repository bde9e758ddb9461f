package dev.troupe.transactions.cqrs;

import static dev.troupe.core.sql.Sql.run;
import static dev.troupe.transactions.cqrs.Progress.WAITING;

import dev.troupe.core.sql.Database;
import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.cqrs.Generation.State;
import dev.troupe.transactions.offsets.Cursor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;

/**
 * The generations of a view in its database. Each generation has its own schema. The table {@code
 * troupe_views}, in the default schema of the connections, records their progress. All methods
 * block.
 */
final class Generations {

  /** The body of a transaction. */
  interface Work<T> {
    /**
     * @param views the qualified name of {@code troupe_views}
     */
    T in(Connection connection, String views) throws SQLException;
  }

  /** Writes the rows of one event. */
  interface Handler {
    /** Returns false to end the batch before this event, for which it has written nothing. */
    boolean apply(Connection connection, EventEnvelope event, long ordinal) throws SQLException;
  }

  private static final String COLUMNS = "number, version, state, source, events, seen_to";

  private static final String TABLE =
      """
      CREATE TABLE IF NOT EXISTS %s (name VARCHAR(40) NOT NULL, number INTEGER NOT NULL, \
      version INTEGER NOT NULL, state VARCHAR(20) NOT NULL, source VARCHAR(1000) NOT NULL, \
      events BIGINT NOT NULL, seen_to VARCHAR(100), PRIMARY KEY (name, number))""";

  /** The SQL states of PostgreSQL and H2. */
  private static final List<String> NO_SUCH_TABLE = List.of("42P01", "42S02", "42S04");

  private final Database database;
  private final Projection projection;

  Generations(Database database, Projection projection) {
    this.database = database;
    this.projection = projection;
  }

  Generations withTimeout(Duration timeout) {
    return new Generations(
        new Database(database.source(), timeout, database.lockTimeout()), projection);
  }

  Generations withLockTimeout(Duration timeout) {
    return new Generations(
        new Database(database.source(), database.timeout(), timeout), projection);
  }

  /** Returns all generations, oldest first. */
  List<Generation> all() throws SQLException {
    return transact(this::all);
  }

  /**
   * Creates a generation, unless one of this version is being built, or exists and no rebuild is
   * requested.
   *
   * @return all generations
   */
  List<Generation> prepare(boolean isRebuild) throws SQLException {
    transact((connection, views) -> run(connection, TABLE.formatted(views)));
    var before = all();
    var last = before.stream().filter(it -> it.state() != State.REPLACED).toList();
    boolean isBuilding = last.stream().anyMatch(it -> isOurs(it) && it.state() == State.BUILDING);
    if (isBuilding || !isRebuild && !last.isEmpty() && isOurs(last.getLast())) {
      return before;
    }
    String source = projection.events().toString();
    if (!isRebuild
        && last.stream().anyMatch(it -> serves(it) && isOurs(it) && it.source().equals(source))) {
      transact(this::replaceUnfinished); // a rollback, before the other version took over
      return all();
    }
    int number = before.isEmpty() ? 1 : before.getLast().number() + 1;
    transact(
        (connection, views) -> {
          var created = create(connection, views, number);
          replaceUnfinished(connection, views);
          return run(
              connection,
              "INSERT INTO %s (name, %s) VALUES (?, ?, ?, ?, ?, 0, '')".formatted(views, COLUMNS),
              created.view(),
              created.number(),
              created.version(),
              created.state().name(),
              created.source());
        });
    return all();
  }

  /** Creates a generation's schema and tables, with the first free number from this one. */
  private Generation create(Connection connection, String views, int number) throws SQLException {
    var schemas = new Schemas(connection, views);
    while (!schemas.claim(empty(number))) {
      number++;
    }
    var created = empty(number);
    var dialect = Dialect.of(connection);
    dialect.create(
        created.schema(),
        projection,
        () -> {
          connection.rollback();
          database.begin(connection, Connection.TRANSACTION_READ_COMMITTED);
          if (!schemas.claim(created)) {
            throw new SQLException("another application has taken the schema " + created.schema());
          }
        });
    return created;
  }

  private Generation empty(int number) {
    String source = projection.events().toString();
    return new Generation(
        projection.name(),
        number,
        projection.version(),
        State.BUILDING,
        source,
        0,
        Offset.noOffset());
  }

  /**
   * Discards the generations that do not serve, and lets the next one take over from the serving
   * one without being compared to it.
   */
  void reset() throws SQLException {
    transact(
        (connection, views) -> {
          run(connection, TABLE.formatted(views));
          replaceUnfinished(connection, views);
          return update(connection, views, "source = 'reset' WHERE state = 'SERVING'");
        });
  }

  /** Records that a generation has applied events which the journal no longer has. */
  int markAhead(Generation it) throws SQLException {
    return transact(
        (connection, views) ->
            run(
                connection,
                "UPDATE %s SET source = ? WHERE name = ? AND number = ? AND source = ?"
                    .formatted(views),
                Generation.AHEAD + it.eventSource(),
                it.view(),
                it.number(),
                it.eventSource()));
  }

  private int replaceUnfinished(Connection connection, String views) throws SQLException {
    return update(
        connection, views, "state = 'REPLACED' WHERE state IN ('BUILDING', 'INCOMPLETE')");
  }

  /** Changes those rows of this view that meet the condition at the end of the clause. */
  private int update(Connection connection, String views, String clause) throws SQLException {
    return run(
        connection, "UPDATE %s SET %s AND name = ?".formatted(views, clause), projection.name());
  }

  private boolean isOurs(Generation it) {
    return it.version() == projection.version();
  }

  /**
   * Applies events and advances the cursor, in one transaction.
   *
   * @param before the expected progress. The call fails if another process has changed it
   * @param hasWaiting whether the generation may have {@link FailedEvents}
   * @return the new progress, or a {@code REPLACED} generation if another one has taken over
   */
  Generation apply(
      Handler handler,
      Generation before,
      List<EventEnvelope> events,
      boolean hasWaiting,
      int isolation)
      throws SQLException {
    return transact(
        Optional.of(before),
        isolation,
        (connection, views) -> {
          var pinned = pinned(connection, before, isolation);
          var progress = Progress.read(connection, views, before);
          var subBatches = progress.closeSubBatches();
          Cursor cursor = progress.cursor();
          long ordinal = before.events();
          for (EventEnvelope event : events) {
            Cursor position = cursor.after(event);
            if (subBatches.stream().noneMatch(it -> it.covers(event, position))
                && !handler.apply(pinned, event, ordinal + 1)) {
              break;
            }
            ordinal++;
            cursor = position;
          }
          if (ordinal == before.events()) {
            return before;
          }
          var after = before.with(ordinal - before.events(), cursor.last());
          if (progress.advance(after.events(), cursor, subBatches, hasWaiting)) {
            return after;
          }
          connection.rollback();
          if (all(connection, views).stream().noneMatch(it -> it.isSameAs(before))) {
            return before.in(State.REPLACED);
          }
          throw new SQLException(
              before + " was advanced by another process: this batch was rolled back");
        });
  }

  /** Records that no events wait, unless the generation has advanced. */
  static void clearWaiting(Connection connection, String views, Generation it) throws SQLException {
    run(
        connection,
        "UPDATE %s SET version = ?, seen_to = REPLACE(seen_to, '%s', '') WHERE name = ? AND number = ? AND events = ?"
            .formatted(views, WAITING),
        it.version(),
        it.view(),
        it.number(),
        it.events());
  }

  /**
   * Makes a generation serve queries, if it has caught up with the serving one.
   *
   * @param built its state after it read all stored events
   * @param target the serving generation when that build started
   * @return its new state
   */
  Generation takeOver(Generation built, Optional<Generation> target) throws SQLException {
    return transact(
        (connection, views) -> {
          var current = all(connection, views).stream().filter(Generations::serves).findFirst();
          var next = Progress.read(connection, views, built);
          var served = Progress.read(connection, views, current.orElse(built));
          if (current.isPresent() && current.get().eventSource().equals(built.source())) {
            boolean isBehind = built.isBehind(current.get());
            if (built.isBehind(target.orElse(built))
                || !isBehind && built.events() < current.get().events()) {
              next.become(State.INCOMPLETE);
              return built.in(State.INCOMPLETE);
            }
            if (isBehind) {
              return built;
            }
            if (served.closeSubBatches().stream()
                .anyMatch(it -> Cursor.compare(next.cursor(), it.upTo()) < 0)) {
              return built; // queries have seen later events
            }
          }
          if (current.isPresent() && !served.become(State.REPLACED)) {
            return built; // the serving generation has just advanced
          }
          if (!next.become(State.SERVING)) {
            connection.rollback(); // the generation was discarded while it was being built
            return built;
          }
          return built.in(State.SERVING);
        });
  }

  /** Returns where to resume a generation. Fails if its schema is another application's. */
  Cursor resume(Generation it) throws SQLException {
    return transact(
        (connection, views) -> {
          new Schemas(connection, views).requireOwned(it);
          return Progress.read(connection, views, it).cursor();
        });
  }

  /** Returns how far a generation has read. */
  Cursor cursor(Generation it) throws SQLException {
    return transact((connection, views) -> Progress.read(connection, views, it).cursor());
  }

  /** Deletes a replaced generation. */
  int drop(Generation replaced) throws SQLException {
    return transact(
        (connection, views) -> {
          new Schemas(connection, views).drop(replaced);
          return run(
              connection,
              "DELETE FROM %s WHERE name = ? AND number = ?".formatted(views),
              replaced.view(),
              replaced.number());
        });
  }

  /** Runs a query on a snapshot of the serving generation. */
  <T> T read(ReadModel.Query<T> query) throws SQLException {
    return read(query, all -> {});
  }

  /**
   * @param check receives all generations before the query, and may throw
   */
  <T> T read(ReadModel.Query<T> query, Consumer<List<Generation>> check) throws SQLException {
    while (true) {
      var all = allOrNone();
      var serving = serving(all);
      check.accept(all);
      try {
        T found = readSnapshot(serving, query);
        if (serving(all()).number() == serving.number()) {
          return found;
        }
      } catch (SQLException | RuntimeException failure) {
        if (serving(all()).number() == serving.number()) {
          throw failure;
        }
      }
      // Another generation took over, and the tables may have been dropped during the query.
    }
  }

  /** A query can arrive before the first start of a view has created {@code troupe_views}. */
  private List<Generation> allOrNone() throws SQLException {
    try {
      return all();
    } catch (SQLException e) {
      if (NO_SUCH_TABLE.contains(String.valueOf(e.getSQLState()))) {
        return List.of();
      }
      throw e;
    }
  }

  private <T> T readSnapshot(Generation serving, ReadModel.Query<T> query) throws SQLException {
    int isolation = Connection.TRANSACTION_SERIALIZABLE;
    return transact(
        Optional.of(serving),
        isolation,
        (connection, views) -> {
          var now =
              all(connection, views).stream()
                  .filter(it -> it.number() == serving.number())
                  .findFirst()
                  .orElseThrow(() -> new SQLException(serving + " was deleted"));
          T rows = query.read(pinned(connection, now, isolation), now);
          connection.rollback(); // discard any writes of the query
          return rows;
        });
  }

  private Generation serving(List<Generation> all) {
    return all.stream()
        .filter(Generations::serves)
        .findFirst()
        .orElseThrow(() -> new NotBuiltException(projection.name(), all));
  }

  static boolean serves(Generation it) {
    return it.state() == State.SERVING;
  }

  List<Generation> all(Connection connection, String views) throws SQLException {
    String sql = "SELECT %s FROM %s WHERE name = ? ORDER BY number".formatted(COLUMNS, views);
    return Sql.select(connection, this::generation, sql, projection.name());
  }

  private Generation generation(ResultSet row) throws SQLException {
    return new Generation(
        projection.name(),
        row.getInt(1),
        String.valueOf(row.getString(6)).endsWith(WAITING) ? ~row.getInt(2) : row.getInt(2),
        State.valueOf(row.getString(3)),
        row.getString(4),
        Math.max(row.getLong(5), ~row.getLong(5)), // inverted while there are sub-batches
        Cursor.parse(row.getString(6)).last());
  }

  /** Runs a transaction in the schema of a generation. */
  <T> T write(Generation it, int isolation, Work<T> work) throws SQLException {
    return transact(
        Optional.of(it),
        isolation,
        (connection, views) -> work.in(pinned(connection, it, isolation), views));
  }

  private Connection pinned(Connection connection, Generation it, int isolation)
      throws SQLException {
    return Dialect.of(connection).pinned(it.schema(), () -> database.begin(connection, isolation));
  }

  <T> T transact(Work<T> work) throws SQLException {
    return transact(Optional.empty(), Connection.TRANSACTION_READ_COMMITTED, work);
  }

  /**
   * Runs a transaction, and restores the settings of the connection afterwards.
   *
   * @param of the generation whose schema is the default
   */
  private <T> T transact(Optional<Generation> of, int isolation, Work<T> work) throws SQLException {
    return database.connect(
        connection -> {
          var dialect = Dialect.of(connection);
          Sql.Cleanup restore = dialect::end;
          try (restore) {
            database.begin(connection, isolation);
            String defaultSchema = connection.getSchema();
            if (defaultSchema == null) {
              throw new SQLException(
                  "the connection has no default schema for the table troupe_views: create the schema that its search path names");
            }
            if (of.isPresent()) {
              dialect.enter(of.get().schema());
            }
            T done = work.in(connection, Sql.quoted(connection, defaultSchema) + ".troupe_views");
            connection.commit();
            return done;
          }
        });
  }
}
