package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.troupe.core.Postgres;
import dev.troupe.core.PrivateServer;
import dev.troupe.core.sql.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** Sharing PostgreSQL, with its roles, its extensions and PgBouncer. */
@Tag("slow")
class SharedPostgresTest extends SharedDatabaseContract {

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final String CITEXT_TABLE = "CREATE TABLE sales (customer citext)";
  private static final String NEIGHBOR =
      "CREATE EXTENSION citext; CREATE TABLE sales AS SELECT 'sue' AS customer";

  @Override
  PGSimpleDataSource database(String schema) {
    var database = new PGSimpleDataSource();
    database.setURL(POSTGRES.url() + "&sslmode=disable");
    database.setCurrentSchema(schema);
    return database;
  }

  @Override
  void clear() throws SQLException {
    for (String schema : schemas()) {
      POSTGRES.execute("DROP SCHEMA " + schema + " CASCADE");
    }
    POSTGRES.execute("DROP SCHEMA IF EXISTS north, south, public CASCADE; CREATE SCHEMA public");
  }

  @Test
  void extensionsOnTheSearchPathWork() throws SQLException {
    POSTGRES.execute(NEIGHBOR + "; CREATE EXTENSION pg_trgm");
    var view =
        new Customers(
            database("north,public"),
            List.of(
                CITEXT_TABLE, "CREATE INDEX ON sales USING gin ((customer::text) gin_trgm_ops)"));
    view.build("Bob");
    view.build("Ada");
    assertThat(view.query("SELECT similarity(customer, 'ada') FROM sales WHERE customer = 'ADA'"))
        .containsExactly("1");
    assertThat(schemas()).containsExactly("sales_2");
  }

  @Test
  void creationDoesNotDropATableNextToAnExtension() throws SQLException {
    POSTGRES.execute(NEIGHBOR);
    String drop = "DROP TABLE IF EXISTS sales";
    var view = new Customers(database("public"), List.of(drop, "commit()", Customers.TABLE));
    view.build("ada");
    assertThatThrownBy(
            () -> new Customers(view.database(), List.of(drop, CITEXT_TABLE)).build("bob"))
        .hasMessageContaining("outside the view's schema");
    assertThat(view.rows()).containsExactly("ada");
    assertThat(select("SELECT * FROM sales")).containsExactly("sue");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "BEGIN; DROP TABLE IF EXISTS sales; %s; COMMIT",
        "COMMIT|DROP TABLE IF EXISTS sales|%s",
        "%s|commit()|rollback()",
        "ROLLBACK|DROP TABLE IF EXISTS sales|%s",
        "%s|setAutoCommit(true)|CREATE INDEX CONCURRENTLY ON sales (customer)|setAutoCommit(false)"
      })
  void creationWithItsOwnTransactionsStaysInItsSchema(String script) throws SQLException {
    POSTGRES.execute(NEIGHBOR);
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(database("public"));
      pool.setMaximumPoolSize(1);
      var view = new Customers(pool, List.of(script.formatted(Customers.TABLE).split("[|]")));
      view.build("ada");
      assertThat(view.rows()).containsExactly("ada");
      try (var reused = pool.getConnection()) {
        assertThat(Sql.select(reused, "SELECT * FROM sales")).containsExactly("sue");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"commit()", "rollback()", "setAutoCommit(true)"})
  void queryThatEndsItsTransactionStaysInItsSchema(String call) throws SQLException {
    POSTGRES.execute(NEIGHBOR);
    var view = new Customers(database("public"));
    view.build("ada");
    ReadModel.Query<List<String>> query =
        (connection, generation) -> {
          assertThat(connection).isInstanceOf(PGConnection.class);
          Customers.run(connection, call);
          return Sql.select(connection, "SELECT * FROM sales");
        };
    assertThat(view.generations().read(query)).containsExactly("ada");
  }

  @Test
  void viewWhoseSchemaIsMissingDoesNotWriteToTheNextOnThePath() throws SQLException {
    POSTGRES.execute(NEIGHBOR);
    var view = new Customers(database("public"));
    var serving = view.build("ada");
    POSTGRES.execute("DROP SCHEMA sales_1 CASCADE");
    assertThatThrownBy(() -> view.add(serving, "bob")).hasMessageContaining("sales_1");
    assertThat(select("SELECT * FROM sales")).containsExactly("sue");
  }

  @Test
  void missingDefaultSchemaIsReported() {
    assertThatThrownBy(() -> new Customers(database("west")).build("ada"))
        .hasMessageContaining("no default schema");
  }

  @Test
  void viewWorksBesideSchemasThatItsRoleCannotRead() throws SQLException {
    north.build("ada");
    POSTGRES.execute(
        "CREATE ROLE south; GRANT CREATE ON DATABASE postgres TO south; ALTER SCHEMA south OWNER TO south");
    var restricted = database("south");
    restricted.setOptions("-c role=south");
    var view = new Customers(restricted);
    view.build("sue");
    POSTGRES.execute("DROP TABLE sales_2.troupe_owner"); // as an earlier release built it
    view.build("sue");
    assertThat(schemas()).containsExactly("sales_1", "sales_3");
    assertThat(north.rows()).containsExactly("ada");
  }

  @ParameterizedTest
  @ValueSource(strings = {"never", "conservative", "always"})
  void preparedQuerySurvivesARebuildWithOtherColumns(String autosave) throws SQLException {
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl(POSTGRES.url() + "&prepareThreshold=1&autosave=" + autosave);
      pool.setMaximumPoolSize(1);
      for (String table : List.of(Customers.TABLE, "CREATE TABLE sales (customer TEXT, n INT)")) {
        var view = new Customers(pool, List.of(table));
        view.build("ada");
        assertThat(view.rows()).containsExactly("ada");
      }
    }
  }

  @Test
  void viewBehindPgBouncerNeitherNeedsNorLeavesSessionState() throws Exception {
    try (var pooler = new PrivateServer()) {
      var pooled = startPgBouncer(pooler);
      try (var first = pooled.getConnection();
          var second = pooled.getConnection()) {
        // Two open transactions occupy both server connections, which then alternate.
        var before = settings(first, second);
        var view = new Customers(pooled);
        view.build("eve");
        view.add(view.build("ada"), "bob");
        assertThat(view.rows()).containsExactly("ada", "bob");
        assertThat(view.query("SHOW transaction_isolation")).containsExactly("serializable");
        assertThat(select("SELECT * FROM sales_2.sales")).hasSize(2);
        assertThat(settings(first, second)).isEqualTo(before);
      }
    }
  }

  private static List<String> settings(Connection... clients) throws SQLException {
    var found = new ArrayList<String>();
    for (Connection client : clients) {
      client.setAutoCommit(false);
      found.addAll(Sql.select(client, "SHOW search_path"));
      found.addAll(Sql.select(client, "SHOW transaction_isolation"));
    }
    for (Connection client : clients) {
      client.commit();
    }
    return found;
  }

  private DataSource startPgBouncer(PrivateServer pooler) throws Exception {
    var database = database(null);
    pooler.write("users", "\"%s\" \"%s\"\n".formatted(database.getUser(), database.getPassword()));
    pooler.write(
        "pgbouncer.ini",
        """
        [databases]
        postgres = host=127.0.0.1 port=%d
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_file = users
        pool_mode = transaction
        default_pool_size = 2
        server_round_robin = 1
        ignore_startup_parameters = extra_float_digits
        """
            .formatted(database.getPortNumbers()[0], pooler.port()));
    pooler.start("process up", "KILL", PrivateServer.installed("pgbouncer"), "pgbouncer.ini");
    database.setPortNumbers(new int[] {pooler.port()});
    database.setPrepareThreshold(0);
    return database;
  }
}
