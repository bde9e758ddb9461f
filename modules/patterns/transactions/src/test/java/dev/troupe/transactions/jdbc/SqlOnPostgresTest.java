package dev.troupe.transactions.jdbc;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.troupe.core.Postgres;
import dev.troupe.core.sql.Database;
import dev.troupe.core.sql.Sql;
import dev.troupe.core.sql.UserStatement;
import java.math.BigInteger;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The timeouts and parameter types of Troupe's SQL. */
@Tag("slow")
class SqlOnPostgresTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();
  private static final String LOCK = "SELECT pg_advisory_xact_lock(1)";
  private static final String SETTINGS =
      "SELECT current_setting('lock_timeout') || ' ' || current_setting('idle_in_transaction_session_timeout')";

  /** Runs a transaction in a pool that resets nothing. */
  private static <T> T transact(
      Connection pooled, Duration timeout, Duration lockTimeout, Database.Work<T> work)
      throws SQLException {
    var kept =
        Sql.proxy(
            Connection.class,
            pooled,
            (self, method, values) ->
                method.getName().equals("close") ? null : method.invoke(pooled, values));
    var database =
        new Database(
            Sql.proxy(DataSource.class, new PGSimpleDataSource(), (self, method, values) -> kept),
            timeout,
            lockTimeout);
    return database.connect(
        it -> {
          database.begin(it, Connection.TRANSACTION_READ_COMMITTED);
          return work.in(it);
        });
  }

  @Test
  void lowerTimeoutsStayAndTheConnectionReturnsUnchanged() throws SQLException {
    try (var connection = POSTGRES.connect()) {
      Sql.run(connection, "SET lock_timeout = '3s'");
      connection.commit();
      List<String> during =
          transact(connection, ofMinutes(1), ofMinutes(1), it -> Sql.select(it, SETTINGS));
      assertThat(during).containsExactly("3s 1min");
      assertThat(Sql.select(connection, SETTINGS)).containsExactly("3s 0");
      assertThat(connection.getNetworkTimeout()).isZero();
      assertThat(connection.getAutoCommit()).isFalse();
    }
  }

  @Test
  void silentNodeLosesItsLocks() throws SQLException {
    var locked = new ArrayList<String>();
    try (var lost = POSTGRES.connect();
        var successor = POSTGRES.connect()) {
      Sql.run(successor, "SET lock_timeout = '1min'");
      assertThatThrownBy(
              () ->
                  transact(
                      lost,
                      ofMillis(500),
                      ofMinutes(1),
                      it -> {
                        Sql.select(it, LOCK);
                        return locked.addAll(Sql.select(successor, LOCK));
                      }))
          .matches(Sql::isOutage);
      assertThat(locked).hasSize(1);
    }
  }

  @Test
  void lockAndSilentServerAreOutages() throws SQLException {
    try (var holder = POSTGRES.connect();
        var waiter = POSTGRES.connect()) {
      Sql.select(holder, LOCK);
      assertThatThrownBy(
              () -> transact(waiter, ofMinutes(1), ofMillis(10), it -> Sql.select(it, LOCK)))
          .hasMessageContaining("lock timeout")
          .matches(Sql::isOutage);
      assertThatThrownBy(
              () -> transact(waiter, ofMillis(500), ofMinutes(1), it -> Sql.select(it, LOCK)))
          .hasCauseInstanceOf(SocketTimeoutException.class)
          .matches(Sql::isOutage);
    }
  }

  @Test
  void inboxLeavesTheApplicationsTransactionAsItIs() throws SQLException {
    try (var h2 = DriverManager.getConnection("jdbc:h2:mem:;AUTOCOMMIT=OFF");
        var postgres = POSTGRES.connect()) {
      for (Connection it : List.of(h2, postgres)) {
        Sql.run(it, SqlInbox.CREATE_TABLE);
        it.commit();
        new SqlInbox("billing").add(it, "m1");
        try (var statement = it.createStatement()) {
          assertThat(statement.getQueryTimeout() + it.getNetworkTimeout()).isZero();
        }
        it.rollback();
        assertThat(Sql.select(it, "TABLE troupe_inbox")).isEmpty();
      }
    }
  }

  static Stream<Arguments> parameters() {
    var time = Instant.parse("2026-03-01T12:00:00Z");
    var tokyo = time.atZone(ZoneOffset.ofHours(9));
    String zoned = "TIMESTAMP WITH TIME ZONE";
    String noon = zoned + " '2026-03-01 12:00:00+00'";
    var id = new UUID(1, 2);
    return Stream.of(
        arguments(zoned, time, noon),
        arguments("TIMESTAMP", time, noon),
        arguments(zoned, tokyo, noon),
        arguments(zoned, Date.from(time), noon),
        arguments("TIMESTAMP", GregorianCalendar.from(tokyo), "'2026-03-01 21:00:00'"),
        arguments(zoned, time.toString(), noon),
        arguments("DATE", tokyo.toLocalDate(), "DATE '2026-03-01'"),
        arguments("INTERVAL SECOND", ofMillis(-1500), "INTERVAL '-1.5' SECOND"),
        arguments("INTERVAL MONTH", Period.ofMonths(3), "INTERVAL '3' MONTH"),
        arguments("NUMERIC", BigInteger.TEN, "10"),
        arguments("INTEGER", "10", "10"),
        arguments("BOOLEAN", 1, "TRUE"),
        arguments("VARCHAR", 'c', "'c'"),
        arguments("UUID", id.toString(), "'" + id + "'"),
        arguments("VARCHAR", id, "'" + id + "'"),
        arguments("VARCHAR ARRAY", new Object[] {"a\",\\", "NULL"}, "ARRAY['a\",\\', 'NULL']"),
        arguments(zoned + " ARRAY", new Instant[] {time}, "ARRAY[" + noon + "]"));
  }

  @ParameterizedTest
  @MethodSource("parameters")
  void parameterThatWorksOnH2WorksOnPostgres(String type, Object value, String expected)
      throws SQLException {
    try (var h2 = DriverManager.getConnection("jdbc:h2:mem:");
        var postgres = POSTGRES.connect()) {
      for (Connection it : List.of(h2, postgres)) {
        Sql.run(it, "CREATE TABLE t (v %s)".formatted(type));
        new UserStatement("INSERT INTO t VALUES (?)").execute(it, List.of(value));
        assertThat(
                Sql.select(
                    it, "SELECT 1 FROM t WHERE v = CAST(%s AS %s)".formatted(expected, type)))
            .hasSize(1);
        new UserStatement("DELETE FROM t WHERE v = ?").execute(it, List.of(value));
        assertThat(Sql.select(it, "TABLE t")).isEmpty();
      }
    }
  }
}
