package dev.troupe.transactions.jdbc;

import dev.troupe.core.extension.Callbacks;
import dev.troupe.core.node.NodeId;
import dev.troupe.transactions.twophase.Resource;
import dev.troupe.transactions.twophase.TwoPhaseSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apiguardian.api.API;

/**
 * Enlists a PostgreSQL database in two-phase commit. Each branch is a prepared transaction named
 * {@code troupe:NODE:BRANCH}, so the server needs {@code max_prepared_transactions} above 0. After
 * a crash, the node finds its branches in its journal, and finishes them. Thread-safe.
 */
@API(status = API.Status.EXPERIMENTAL)
public final class PostgresResource implements Resource {
  /** The application's part of a branch. */
  @FunctionalInterface
  public interface Statements {
    /**
     * Runs the statements of an order, and throws to abort. It may block, but must not commit or
     * roll back.
     */
    void run(Connection connection, List<String> keys, String what) throws SQLException;
  }

  private final DataSource database;
  private final Statements statements;
  private final String prefix;
  private final Duration timeout;
  private final Executor threads;

  /**
   * The branches with a call in progress. A rollback must not overtake a prepare that has timed
   * out.
   */
  private final Set<String> busy = new ConcurrentSkipListSet<>();

  /** Creates the resource, to pass to {@code TwoPhase.start}. Nodes may share a database. */
  public PostgresResource(
      ActorSystem<?> system, NodeId node, DataSource database, Statements statements) {
    this.database = database;
    this.statements = statements;
    this.prefix = "troupe:" + node + ":";
    this.timeout = TwoPhaseSettings.from(system.settings().config()).patience();
    this.threads =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.two-phase.dispatcher"));
  }

  @Override
  public CompletionStage<Vote> prepare(String branch, List<String> keys, String what) {
    return call(branch, () -> prepareNow(prefix + branch, keys, what))
        .thenApply(done -> new Commit());
  }

  @Override
  public CompletionStage<?> commit(String branch) {
    return call(branch, () -> finish("COMMIT", prefix + branch));
  }

  @Override
  public CompletionStage<?> rollback(String branch) {
    return call(branch, () -> finish("ROLLBACK", prefix + branch));
  }

  private void prepareNow(String id, List<String> keys, String what) throws SQLException {
    try (var connection = database.getConnection()) {
      if (!Sql.isPostgres(connection)) {
        throw new SQLException("The database is not PostgreSQL: implement Resource for it");
      }
      Sql.Cleanup restore = configure(connection, false);
      Sql.Cleanup rollback = connection::rollback;
      try (restore;
          rollback) {
        Sql.run(connection, "SET LOCAL statement_timeout = " + timeout.toMillis());
        Sql.limitIdleTime(connection, timeout);
        lock(connection, id);
        // After a swallowed error or a rollback, PREPARE would report success.
        Sql.withoutEnding(connection, () -> statements.run(withoutCommit(connection), keys, what));
        Sql.run(connection, "PREPARE TRANSACTION " + literal(id));
      }
    }
  }

  /**
   * Without a network timeout, a server that has vanished would keep the branch busy indefinitely.
   */
  private Sql.Cleanup configure(Connection connection, boolean autoCommit) throws SQLException {
    boolean formerAutoCommit = connection.getAutoCommit();
    int formerTimeout = connection.getNetworkTimeout();
    connection.setNetworkTimeout(threads, Math.toIntExact(timeout.plusSeconds(1).toMillis()));
    connection.setAutoCommit(autoCommit);
    return () -> {
      connection.setAutoCommit(formerAutoCommit);
      connection.setNetworkTimeout(threads, formerTimeout);
    };
  }

  private static Connection withoutCommit(Connection connection) {
    return Sql.proxy(
        connection,
        (self, method, arguments) -> {
          if (method.getName().matches(arguments == null ? "commit|rollback" : "setAutoCommit")) {
            throw new SQLException("The statements of a branch must not call " + method.getName());
          }
          return method.invoke(connection, arguments);
        });
  }

  private void finish(String command, String id) throws SQLException {
    try (var connection = database.getConnection()) {
      if (!Sql.isPostgres(connection)) {
        return; // nothing was prepared
      }
      Sql.Cleanup restore = configure(connection, true);
      try (restore) {
        // A standby lists no prepared transactions, although it has them once it is promoted.
        if (Sql.select(connection, "SHOW transaction_read_only").contains("on")) {
          throw new SQLException(
              "The server is read-only, so %s stays in doubt. Connect to the primary"
                  .formatted(id));
        }
        if (Sql.select(connection, "SELECT 1 FROM pg_prepared_xacts WHERE gid = ?", id).isEmpty()) {
          lock(connection, id); // The session of a crashed node may still be preparing it.
        } else {
          Sql.run(connection, command + " PREPARED " + literal(id));
        }
      }
    }
  }

  /** A branch holds this lock from before its statements until it commits or rolls back. */
  private static void lock(Connection connection, String id) throws SQLException {
    String sql = "SELECT 1 WHERE pg_try_advisory_xact_lock(hashtextextended(?, 0))";
    if (Sql.select(connection, sql, id).isEmpty()) {
      throw new SQLException("Another session is still preparing " + id);
    }
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  private CompletionStage<String> call(String branch, Sql.Action action) {
    if (!busy.add(branch)) {
      return CompletableFuture.failedStage(
          new SQLException("An earlier call is still in progress for " + branch));
    }
    var done = CompletableFuture.completedStage(branch);
    Callable<CompletionStage<String>> work =
        () -> {
          action.run();
          return done;
        };
    return done.thenComposeAsync(any -> Callbacks.stage(work), threads)
        .whenComplete((any, failure) -> busy.remove(branch));
  }
}
