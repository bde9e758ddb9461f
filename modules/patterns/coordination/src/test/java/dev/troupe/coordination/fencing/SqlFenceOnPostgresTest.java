package dev.troupe.coordination.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.fencing.SqlFence.StaleTokenException;
import dev.troupe.core.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The fence with PostgreSQL's row locks and timeouts. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SqlFenceOnPostgresTest {

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private final SqlFence fence = new SqlFence();
  private Connection holder;
  private Connection successor;

  @BeforeEach
  void connect() throws SQLException {
    POSTGRES.execute(
        """
        DROP TABLE IF EXISTS troupe_fence, invoices;
        CREATE TABLE troupe_fence (resource VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL);
        CREATE TABLE invoices (writer BIGINT);
        INSERT INTO troupe_fence VALUES ('invoices', 0)""");
    holder = POSTGRES.connect();
    successor = POSTGRES.connect();
  }

  @AfterEach
  void close() throws SQLException {
    if (successor != null) {
      holder.close();
      successor.close();
    }
  }

  private static Connection write(SqlFence fence, Connection connection, long token)
      throws SQLException {
    fence.check(connection, "invoices", token);
    try (var insert = connection.createStatement()) {
      insert.execute("INSERT INTO invoices VALUES (%d)".formatted(token));
    }
    return connection;
  }

  private static List<Long> query(String sql) throws SQLException {
    var values = new ArrayList<Long>();
    try (var connection = POSTGRES.connect();
        var rows = connection.createStatement().executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getLong(1));
      }
    }
    return values;
  }

  @Test
  void holderThatWaitsForTheRowIsRejectedWhenItsSuccessorCommits() throws SQLException {
    write(fence, holder, 7).commit();
    write(fence, successor, 8);
    try (var thread = Executors.newSingleThreadExecutor()) {
      var late = thread.submit(() -> write(fence, holder, 7));
      while (query("SELECT pid FROM pg_locks WHERE NOT granted").isEmpty()) {
        assertThat(late).isNotDone();
      }
      successor.commit();

      assertThatThrownBy(late::get).hasCauseInstanceOf(StaleTokenException.class);
    }
    assertThat(query("SELECT writer FROM invoices")).containsExactly(7L, 8L);
  }

  @Test
  void holderWithAnOlderSnapshotCannotWrite() throws SQLException {
    holder.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    holder.createStatement().execute("SELECT * FROM troupe_fence");
    write(fence, successor, 8).commit();

    assertThatThrownBy(() -> write(fence, holder, 7)).hasMessageContaining("concurrent update");
    assertThat(query("SELECT writer FROM invoices")).containsExactly(8L);
  }

  @Test
  void holderThatExceedsItsMaximumPauseIsAbortedAndUnblocksItsSuccessor() throws SQLException {
    write(fence.withMaxPause(Duration.ofSeconds(2)), holder, 7);

    write(fence, successor, 8).commit();

    assertThatThrownBy(holder::commit).isInstanceOf(SQLException.class);
    assertThat(query("SELECT writer FROM invoices")).containsExactly(8L);
  }

  @Test
  void successorWithAMaximumPauseStopsWaitingForAHolderWithout() throws SQLException {
    write(fence, holder, 7);

    assertThatThrownBy(() -> write(fence.withMaxPause(Duration.ofMillis(500)), successor, 8))
        .isInstanceOf(SQLException.class)
        .isNotInstanceOf(StaleTokenException.class);
  }
}
