package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.core.sql.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two applications with a view of the same name, on each supported database. */
abstract class SharedDatabaseContract {

  Customers north;
  Customers south;

  /** Returns the test's database, with this default schema. */
  abstract DataSource database(String schema);

  abstract void clear() throws SQLException;

  @BeforeEach
  void createApplications() throws SQLException {
    clear();
    execute("public", "CREATE SCHEMA north; CREATE SCHEMA south");
    north = new Customers(database("north"));
    south = new Customers(database("south"));
  }

  void execute(String schema, String sql) throws SQLException {
    try (var connection = database(schema).getConnection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  List<String> select(String sql) throws SQLException {
    try (var connection = database("public").getConnection()) {
      return Sql.select(connection, sql);
    }
  }

  List<String> schemas() throws SQLException {
    return select(
        "SELECT schema_name FROM information_schema.schemata WHERE schema_name LIKE 'sales%' ORDER BY 1");
  }

  /** Loads unmarked generations 3 and 4 for north, as versions up to 0.3 store them. */
  Generation loadEarlierRelease() throws SQLException, IOException {
    try (var script = getClass().getResourceAsStream("views-version-1.sql")) {
      execute("north", new String(script.readAllBytes(), StandardCharsets.UTF_8));
    }
    return north.generations().prepare(false).getFirst();
  }

  /** Opens a sub-batch that has all slices. */
  private void openSubBatch(Generation it) throws SQLException {
    north
        .generations()
        .transact(
            (connection, views) -> {
              new SubBatches(connection, it).create();
              new SubBatches(connection, it).open(0, 1);
              return assertThat(Progress.read(connection, views, it).beginSubBatches()).isTrue();
            });
  }

  private void completeSubBatch(Generation it) throws SQLException {
    north
        .generations()
        .write(
            it,
            Connection.TRANSACTION_REPEATABLE_READ,
            (connection, views) -> {
              Sql.run(connection, "INSERT INTO sales VALUES ('bob'), ('cy')");
              new SubBatches(connection, it).complete(0, "102|101|1");
              return true;
            });
  }

  @Test
  void writerWithSmallerBatchesSkipsWhatAWorkerApplied() throws SQLException {
    var serving = north.build("ada");
    openSubBatch(serving);
    completeSubBatch(serving);

    north.add(north.add(north.add(serving, "bob"), "cy"), "di");

    assertThat(north.rows()).containsExactly("ada", "bob", "cy", "di");
    assertThat(select("SELECT version || '/' || events FROM north.troupe_views"))
        .as("the row for an earlier release")
        .containsExactly("1/4");
  }

  @Test
  void lateWorkerRollsBack() throws SQLException {
    var serving = north.build("ada");
    openSubBatch(serving);
    north.add(serving, "BOB");

    assertThatThrownBy(() -> completeSubBatch(serving)).hasMessageContaining("without worker 0");
    assertThat(north.rows()).containsExactlyInAnyOrder("ada", "BOB");
  }

  @Test
  void writerThatHasNotSeenTheSubBatchesRollsBack() throws SQLException {
    var serving = north.build("ada");
    var batch = List.of(new EventEnvelope(Offset.sequence(101), "till", 101, "bob", 0L));

    assertThatThrownBy(
            () ->
                north
                    .generations()
                    .apply(
                        (connection, event, ordinal) -> {
                          openSubBatch(serving);
                          return true;
                        },
                        serving,
                        batch,
                        false,
                        Connection.TRANSACTION_READ_COMMITTED))
        .hasMessageContaining("another process");
  }

  @Test
  void rebuildTakesOverOnlyWithWhatTheWorkersApplied() throws SQLException {
    var serving = north.build("ada");
    openSubBatch(serving);
    completeSubBatch(serving);
    var built = north.add(north.generations().prepare(true).getLast(), "ada");

    assertThat(north.generations().takeOver(built, Optional.empty()).state())
        .isEqualTo(Generation.State.BUILDING);
    built = north.add(north.add(built, "bob"), "cy");
    assertThat(north.generations().takeOver(built, Optional.empty()).state())
        .isEqualTo(Generation.State.SERVING);
  }

  @Test
  void applicationsWithTheSameViewNameKeepTheirOwnRows() throws SQLException {
    for (int round = 0; round < 2; round++) {
      var serving = north.build("ada");
      south.build("sue");
      north.add(serving, "bob");
      assertThat(north.rows()).containsExactly("ada", "bob");
      assertThat(south.rows()).containsExactly("sue");
      assertThat(schemas()).hasSize(2);
    }
  }

  /** An empty schema is also what a crash before the mark leaves on H2. */
  @Test
  void unmarkedSchemasAreSkippedEvenIfEmpty() throws SQLException {
    execute("south", "CREATE SCHEMA \"sales_1\"; CREATE SCHEMA \"sales_2\"");
    execute("south", "CREATE TABLE \"sales_1\".sales AS SELECT 'sue' AS customer");
    north.build("ada");
    north.build("ada");
    assertThat(schemas()).containsExactly("sales_1", "sales_2", "sales_4");
    assertThat(select("SELECT * FROM \"sales_1\".sales")).containsExactly("sue");
  }

  @Test
  void failedCreationsDoNotAccumulateSchemas() throws SQLException {
    for (var statements : List.of(List.of("nonsense"), List.of(Customers.TABLE, "nonsense"))) {
      assertThatThrownBy(() -> new Customers(north.database(), statements).build("ada"))
          .hasMessageContaining("nonsense");
    }
    north.build("ada");
    assertThat(schemas()).containsExactly("sales_1");
  }

  @Test
  void viewOfAnEarlierReleaseServesAndIsDroppedAfterARebuild() throws Exception {
    south.build("sue");
    north.add(loadEarlierRelease(), "bob");
    assertThat(north.rows()).containsExactly("ada", "bob");
    north.build("eve");
    assertThat(north.rows()).containsExactly("eve");
    assertThat(schemas()).containsExactly("sales_1", "sales_5");
  }

  @Test
  void sqlViewOfTheProgressIsNotAnotherApplication() throws Exception {
    var serving = loadEarlierRelease();
    execute("south", "CREATE VIEW troupe_views AS SELECT * FROM north.troupe_views");
    north.add(serving, "bob");
    assertThat(north.rows()).containsExactly("ada", "bob");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void schemaThatAnotherApplicationClaimsIsNeitherUpdatedNorDropped(boolean isMarked)
      throws Exception {
    var shared = isMarked ? north.build("ada") : loadEarlierRelease();
    execute("south", "CREATE TABLE troupe_views AS SELECT * FROM north.troupe_views");
    assertThatThrownBy(() -> south.add(shared, "sue"))
        .hasMessageContainingAll(shared.schema() + " is claimed by", "ReadModel.reset");
    south.build("sue");
    assertThat(north.rows()).containsExactly("ada");
    assertThat(south.rows()).containsExactly("sue");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE VIEW report AS SELECT * FROM \"sales_1\".sales",
        "CREATE TABLE report (customer VARCHAR(100) REFERENCES \"sales_1\".sales)"
      })
  void replacedSchemaIsKeptOnlyIfObjectsOutsideItDependOnIt(String dependent) throws SQLException {
    var view =
        new Customers(
            north.database(),
            List.of(
                Customers.TABLE,
                "CREATE VIEW own AS SELECT * FROM sales",
                "CREATE TABLE notes (id SERIAL CHECK (id > 0), customer VARCHAR(100) REFERENCES sales)"));
    view.build("ada");
    execute("south", dependent);
    view.build("bob");
    view.build("eve");
    assertThat(schemas()).containsExactly("sales_1", "sales_3");
    assertThat(view.generations().all()).hasSize(1);
  }
}
