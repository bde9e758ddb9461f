package dev.troupe.transactions.cqrs;

import dev.troupe.core.sql.Database;
import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;

/** A view named "sales" with one row per event, which tests advance step by step. */
record Customers(DataSource database, List<String> statements) implements Projection {

  static final String TABLE = "CREATE TABLE sales (customer VARCHAR(100) PRIMARY KEY)";

  Customers(DataSource database) {
    this(database, List.of(TABLE));
  }

  @Override
  public String name() {
    return "sales";
  }

  @Override
  public int version() {
    return 1;
  }

  @Override
  public Events events() {
    return Events.tagged("sales");
  }

  @Override
  public void create(Connection connection) throws SQLException {
    for (String sql : statements) {
      run(connection, sql);
    }
  }

  /** Runs SQL, or the JDBC method of that name. */
  static void run(Connection connection, String sql) throws SQLException {
    switch (sql) {
      case "commit()" -> connection.commit();
      case "rollback()" -> connection.rollback();
      case "setAutoCommit(true)" -> connection.setAutoCommit(true);
      case "setAutoCommit(false)" -> connection.setAutoCommit(false);
      default -> Sql.run(connection, sql);
    }
  }

  @Override
  public void apply(Connection connection, EventEnvelope event) throws SQLException {
    Sql.run(connection, "INSERT INTO sales (customer) VALUES (?)", event.event());
  }

  Generations generations() {
    return new Generations(withTimeouts(database), this);
  }

  static Database withTimeouts(DataSource source) {
    return new Database(source, Duration.ofSeconds(20), Duration.ofSeconds(5));
  }

  /** Replaces all generations with one that has this customer. */
  Generation build(String customer) throws SQLException {
    generations().reset();
    var all = generations().prepare(true);
    var built = generations().takeOver(add(all.getLast(), customer), Optional.empty());
    for (Generation replaced : all.subList(0, all.size() - 1)) {
      generations().drop(replaced);
    }
    return built;
  }

  Generation add(Generation to, String customer) throws SQLException {
    generations().resume(to);
    long next = 100 + to.events();
    return generations()
        .apply(
            (connection, event, ordinal) -> {
              apply(connection, event);
              return true;
            },
            to,
            List.of(new EventEnvelope(Offset.sequence(next), "till", next, customer, 0L)),
            false,
            Connection.TRANSACTION_READ_COMMITTED);
  }

  List<String> rows() throws SQLException {
    return query("SELECT * FROM sales ORDER BY customer");
  }

  List<String> query(String sql) throws SQLException {
    return generations().read((connection, it) -> Sql.select(connection, sql));
  }
}
