package dev.troupe.transactions.jdbc;

import dev.troupe.core.node.NodeId;
import dev.troupe.core.runner.Attempt;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.runner.Runner;
import dev.troupe.core.sql.Database;
import dev.troupe.core.sql.Sql;
import dev.troupe.transactions.twophase.Resource;
import dev.troupe.transactions.twophase.TwoPhaseSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import javax.sql.DataSource;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Enlists a PostgreSQL database in two-phase commit. Each branch is a prepared transaction named
 * {@code troupe:NODE:BRANCH}, so the server needs {@code max_prepared_transactions} above 0. After
 * a crash, the node finds its branches in its journal, and finishes them. Thread-safe.
 *
 * <p>Give orders that write the same row a common key. Otherwise they wait for the row's lock, and
 * can exhaust the connection pool. If a node's journal is lost, finish its {@code troupe:NODE:}
 * entries in {@code pg_prepared_xacts} yourself.
 *
 * <p><b>After a restore or a forced new cluster,</b> the database may hold branches that it
 * prepared after the time to which the journal has returned. Those keep their locks, and {@code
 * TwoPhase.inDoubt()} does not know them. Wait until {@code inDoubt()} has been empty on every node
 * for 15 seconds. Then finish the {@code troupe:} entries of {@code pg_prepared_xacts} that were
 * prepared before the promotion, or before you forced the new cluster. Later ones belong to running
 * transactions. The branches of one transaction have the same name after {@code troupe:NODE:}.
 * Commit a branch if your own rows show that another database has committed its transaction, and
 * otherwise roll it back.
 */
@API(status = API.Status.STABLE)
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

  private final Database database;
  private final Statements statements;
  private final String prefix;
  private final Duration timeout;
  private final Runner runner;

  /**
   * The branches with a call in progress. A rollback must not overtake a prepare that has timed
   * out.
   */
  private final Set<String> busy = new ConcurrentSkipListSet<>();

  /** Creates the resource, to pass to {@code TwoPhase.start}. Nodes may share a database. */
  public PostgresResource(
      ActorSystem<?> system, NodeId node, DataSource database, Statements statements) {

    this.statements = statements;
    this.prefix = "troupe:" + node + ":";
    this.timeout = TwoPhaseSettings.from(system.settings().config()).patience();
    // The statement timeout comes first, because it keeps the connection.
    this.database = new Database(database, timeout.plusSeconds(1), timeout);
    this.runner = new Runner(system, "resource", "postgres", CallLimit.NONE);
  }

  @Override
  public CompletionStage<Vote> prepare(String branch, List<String> keys, String what) {
    return call(branch, "prepare", it -> prepareNow(it, prefix + branch, keys, what));
  }

  @Override
  public CompletionStage<?> commit(String branch) {
    return call(branch, "commit", it -> finish(it, "COMMIT", prefix + branch));
  }

  @Override
  public CompletionStage<?> rollback(String branch) {
    return call(branch, "rollback", it -> finish(it, "ROLLBACK", prefix + branch));
  }

  private Vote prepareNow(Connection connection, String id, List<String> keys, String what)
      throws SQLException {
    if (!Sql.isPostgres(connection)) {
      throw new SQLException("The database is not PostgreSQL: implement Resource for it");
    }
    database.beginOnPostgres(connection, "SET LOCAL statement_timeout = " + timeout.toMillis());
    lock(connection, id);
    // After a swallowed error or a rollback, PREPARE would report success.
    Sql.withoutEnding(connection, () -> statements.run(withoutCommit(connection), keys, what));
    Sql.run(connection, "PREPARE TRANSACTION " + literal(id));
    return new Commit();
  }

  private static Connection withoutCommit(Connection connection) {
    return Sql.proxy(
        Connection.class,
        connection,
        (self, method, arguments) -> {
          if (method.getName().matches(arguments == null ? "commit|rollback" : "setAutoCommit")) {
            throw new SQLException("The statements of a branch must not call " + method.getName());
          }
          return method.invoke(connection, arguments);
        });
  }

  private Done finish(Connection connection, String command, String id) throws SQLException {
    if (!Sql.isPostgres(connection)) {
      return Done.done(); // nothing was prepared
    }
    // A standby lists no prepared transactions, although it has them once it is promoted.
    if (Sql.select(connection, "SHOW transaction_read_only").contains("on")) {
      throw new SQLException(
          "The server is read-only, so %s stays in doubt. Connect to the primary".formatted(id));
    }
    if (Sql.select(connection, "SELECT 1 FROM pg_prepared_xacts WHERE gid = ?", id).isEmpty()) {
      lock(connection, id); // The session of a crashed node may still be preparing it.
    } else {
      Sql.run(connection, command + " PREPARED " + literal(id));
    }
    return Done.done();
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

  private <T> CompletionStage<T> call(String branch, String step, Database.Work<T> work) {
    if (!busy.add(branch)) {
      return CompletableFuture.failedStage(
          new SQLException("An earlier call is still in progress for " + branch));
    }
    var attempt = new Attempt(branch, step, 1, database.timeout().multipliedBy(2));
    return runner
        .call(attempt, () -> database.connect(work))
        .result()
        .whenComplete((any, failure) -> busy.remove(branch));
  }
}
