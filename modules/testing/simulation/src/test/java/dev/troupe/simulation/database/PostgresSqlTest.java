package dev.troupe.simulation.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PostgresSqlTest {
  private final List<String> failed = new ArrayList<>();
  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    connection =
        PostgresConnection.of(
            DriverManager.getConnection("jdbc:h2:mem:;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE"),
            (sql, failure) -> failure.ifPresent(it -> failed.add(sql)));
    run("CREATE TABLE totals (id TEXT PRIMARY KEY, n INT, code INT UNIQUE)");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  /** Returns the rows of a query, or else the number of changed rows. */
  private List<String> run(String sql, Object... parameters) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      if (!statement.execute()) {
        return List.of(String.valueOf(statement.getUpdateCount()));
      }
      var result = new ArrayList<String>();
      var rows = statement.getResultSet();
      while (rows.next()) {
        result.add(rows.getString(1));
      }
      return List.copyOf(result);
    }
  }

  @Test
  void upsertsAgreeWithAModel() throws SQLException {
    var random = new Random(1);
    var model = new TreeMap<String, Integer>();
    for (int i = 0; i < 200; i++) {
      String id = List.of("a", "on conflict", "it's; ?", "007").get(random.nextInt(4));
      int amount = random.nextInt(1, 9);
      int limit = random.nextInt(60);
      boolean applies = model.getOrDefault(id, -1) < limit;
      var changed =
          run(
              """
              insert into public.totals as t (id, n) values (?, ?) -- on conflict?
              on conflict (id) do update set n = t.n + EXCLUDED.n * ? where t.n < ?
              """,
              id,
              amount,
              2,
              limit);
      assertThat(changed).containsExactly(applies ? "1" : "0");
      if (applies) {
        model.merge(id, amount, (old, added) -> old + 2 * added);
      }
    }
    assertThat(run("SELECT id || '=' || n FROM totals ORDER BY id"))
        .isEqualTo(model.entrySet().stream().map(Object::toString).toList());
  }

  @Test
  void upsertKeepsValuesOfEveryType() throws SQLException {
    run(
        "CREATE TABLE t (id UUID PRIMARY KEY, price NUMERIC(9, 2), code CHAR(3), data BYTEA, tags INT ARRAY)");
    var id = new UUID(1, 2);
    String upsert =
        "INSERT INTO t VALUES (?, ?, ?, ?, ARRAY[1, 2]) ON CONFLICT (id) DO UPDATE SET price = t.price + excluded.price";
    run(upsert, id, new BigDecimal("1.25"), "EUR", new byte[] {-1, 0});
    run(upsert, id, new BigDecimal("0.10"), "EUR", new byte[0]);
    assertThat(run("SELECT CONCAT(price, code, RAWTOHEX(data), tags[2]) FROM t WHERE id = ?", id))
        .containsExactly("1.35EURff002");
  }

  @Test
  void doNothingIgnoresOnlyItsOwnTarget() throws SQLException {
    String insert = "INSERT INTO totals VALUES (?, 1, ?) ON CONFLICT (id) DO NOTHING";
    assertThat(run(insert, "a", 1)).containsExactly("1");
    assertThat(run(insert, "a", 2)).containsExactly("0");
    assertThatThrownBy(() -> run(insert, "b", 1)).hasMessageContaining("Unique index");
  }

  @Test
  void upsertNeedsAUniqueIndexOnExactlyItsTarget() throws SQLException {
    String insert = "INSERT INTO totals VALUES ('a', 1, 1) ON CONFLICT (n, code) DO NOTHING";
    assertThatThrownBy(() -> run(insert)).hasMessageContaining("needs a unique index");
    assertThat(failed).containsExactly(insert);

    run("CREATE UNIQUE INDEX both_columns ON totals (code, n)");
    assertThat(run(insert)).containsExactly("1");
  }

  @Test
  void failedStatementAbortsItsTransaction() throws SQLException {
    String insert = "INSERT INTO totals VALUES ('a', 1, 1)";
    connection.setAutoCommit(false);
    run(insert);
    var savepoint = connection.setSavepoint();
    assertThatThrownBy(() -> run(insert)).hasMessageContaining("Unique index");
    assertThatThrownBy(() -> run("SELECT 1")).hasMessageContaining("aborted");
    connection.rollback(savepoint);
    assertThat(run("SELECT id FROM totals")).containsExactly("a");

    assertThatThrownBy(() -> run(insert)).hasMessageContaining("Unique index");
    connection.commit();
    assertThat(run("SELECT id FROM totals")).isEmpty();
  }

  @Test
  void onlyARollbackEndsAnAbortedTransaction() throws SQLException {
    connection.setAutoCommit(false);
    run("INSERT INTO totals VALUES ('a', 1, 1)");
    run("SAVEPOINT inserted");
    run("TRUNCATE totals");
    assertThatThrownBy(() -> run("SELECT 1 / 0")).hasMessageContaining("zero");

    try (var statement = connection.createStatement()) {
      statement.getConnection().setAutoCommit(false);
      assertThatThrownBy(() -> statement.getConnection().createStatement().execute("SELECT 1"))
          .hasMessageContaining("aborted");
    }
    run("ROLLBACK TO SAVEPOINT inserted");
    assertThat(run("SELECT id FROM totals")).containsExactly("a");
  }

  @Test
  void intervalMayHaveItsUnitInTheText() throws SQLException {
    assertThat(run("SELECT DATE '2026-03-03' - interval '2 days'")).containsExactly("2026-03-01");
  }

  @Test
  void returningGivesTheChangedRows() throws SQLException {
    String upsert =
        "INSERT INTO totals (id, n) VALUES (?, 1) ON CONFLICT (id) DO UPDATE SET n = totals.n + 1 RETURNING n + ?";
    assertThat(run(upsert, "a", 10)).containsExactly("11");
    assertThat(run(upsert, "a", 10)).containsExactly("12");
    assertThat(run("UPDATE totals SET n = 7 RETURNING n")).containsExactly("7");
    assertThat(run("DELETE FROM totals WHERE id = ? RETURNING n", "a")).containsExactly("7");
  }

  @Test
  void scriptMayDefineTypesAndReferToAUniqueIndex() {
    new SqlDatabase(List.of("postgres/schema.sql")).close();
  }

  @Test
  void droppedIndexAllowsDuplicates() throws SQLException {
    run("CREATE UNIQUE INDEX CONCURRENTLY by_n ON public.totals(n)");
    run("DROP INDEX IF EXISTS by_n");
    assertThat(run("INSERT INTO totals VALUES ('a', 1, 1), ('b', 1, 2)")).containsExactly("2");
  }

  @Test
  void statementThatCannotRunIsReportedAsWritten() {
    String sql = "INSERT INTO totals VALUES ('a', 1, 1) ON CONFLICT ON CONSTRAINT pk DO NOTHING";
    assertThatThrownBy(() -> run(sql)).isInstanceOf(SQLException.class);
    assertThat(failed).containsExactly(sql);
  }

  @Test
  void scriptIsSplitOutsideTextsAndComments() {
    assertThat(PostgresSql.statements("\uFEFFa ';''' -- b;\r\n; /* ; */ \"c;\" $$;$$;\n"))
        .containsExactly("a ';'''", "\"c;\" $$;$$");
  }

  @Test
  void anyTextIsTranslatedWithoutAFailure() throws SQLException {
    var words =
        List.of(
            "INSERT INTO t ( ) , ? ' \" -- /* $$ ; ON CONFLICT DO NOTHING WHERE RETURNING AS % \n"
                .split(" "));
    var random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      var sql = new StringBuilder(i % 2 == 0 ? "INSERT INTO t " : "");
      random
          .ints(random.nextInt(20), 0, words.size())
          .forEach(it -> sql.append(words.get(it)).append(' '));
      assertThat(PostgresSql.translate(sql.toString(), new AnyColumns())).isNotNull();
    }
  }

  private static final class AnyColumns implements PostgresSql.Columns {
    @Override
    public List<PostgresSql.Column> of(String query) {
      return List.of(new PostgresSql.Column("a", "INT"));
    }

    @Override
    public boolean areUnique(String query) {
      return true;
    }
  }
}
