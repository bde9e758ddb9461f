package dev.troupe.coordination.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.coordination.fencing.SqlFence.StaleTokenException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A paused leader cannot write to a fenced database. */
class SqlFenceTest {

  private static final String URL = "jdbc:h2:mem:fence;LOCK_TIMEOUT=10000";

  private final SqlFence fence = new SqlFence();
  private Connection old;
  private Connection young;

  @BeforeEach
  void connect() throws SQLException {
    old = connection();
    young = connection();
    try (var statement = old.createStatement()) {
      statement.execute(
          "CREATE TABLE troupe_fence (resource VARCHAR(200) PRIMARY KEY, token BIGINT NOT NULL)");
      statement.execute("CREATE TABLE invoices (writer BIGINT)");
      statement.execute("INSERT INTO troupe_fence VALUES ('invoices', 0)");
    }
    old.commit();
  }

  private static Connection connection() throws SQLException {
    var connection = DriverManager.getConnection(URL);
    connection.setAutoCommit(false);
    return connection;
  }

  @AfterEach
  void close() throws SQLException {
    old.close();
    young.close();
  }

  private void write(Connection connection, long token) throws SQLException {
    fence.check(connection, "invoices", token);
    try (var insert = connection.prepareStatement("INSERT INTO invoices VALUES (?)")) {
      insert.setLong(1, token);
      insert.execute();
    }
  }

  private long rows() throws SQLException {
    try (var rows = young.createStatement().executeQuery("SELECT COUNT(*) FROM invoices")) {
      rows.next();
      return rows.getLong(1);
    }
  }

  @Test
  void replacedHolderCannotWrite() throws SQLException {
    write(old, 7);
    old.commit();
    write(young, 8);
    young.commit();
    assertThatThrownBy(() -> write(old, 7))
        .isInstanceOf(StaleTokenException.class)
        .hasMessageContaining("the highest is 8");
    old.rollback();
    assertThat(rows()).isEqualTo(2);
  }

  /** The check and the write are atomic for other transactions. */
  @Test
  void successorWaitsForAnOpenTransaction() throws Exception {
    write(old, 7);
    var later =
        CompletableFuture.runAsync(
            () -> {
              try {
                write(young, 8);
                young.commit();
              } catch (SQLException e) {
                throw new IllegalStateException(e);
              }
            });
    write(old, 7); // the old holder has the row lock until it commits
    assertThat(later).isNotDone();
    old.commit();
    later.get();
    assertThat(rows()).isEqualTo(3);
  }

  @Test
  void fenceWithAMaximumPauseStillRejectsStaleTokens() throws SQLException {
    var bounded = fence.withMaxPause(Duration.ofSeconds(10));
    bounded.check(young, "invoices", 8);
    young.commit();
    assertThatThrownBy(() -> bounded.check(old, "invoices", 7))
        .isInstanceOf(StaleTokenException.class);
    assertThatThrownBy(() -> fence.withMaxPause(Duration.ZERO))
        .hasMessageContaining("1 ms to one day");
  }

  @Test
  void misuseIsNamed() throws SQLException {
    assertThatThrownBy(() -> fence.check(old, "orders", 1))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("INSERT INTO troupe_fence VALUES ('orders', 0)");
    old.rollback();
    old.setAutoCommit(true);
    assertThatThrownBy(() -> fence.check(old, "invoices", 1))
        .hasMessageContaining("setAutoCommit(false)");
    assertThatThrownBy(() -> new SqlFence("a; DROP TABLE b"))
        .hasMessageContaining("invalid table name");
  }
}
