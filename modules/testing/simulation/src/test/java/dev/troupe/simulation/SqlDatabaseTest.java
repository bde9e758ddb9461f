package dev.troupe.simulation;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class SqlDatabaseTest {
  private interface Work {
    void run(Connection connection) throws SQLException;
  }

  private static Simulation start(String script) {
    return Simulation.seeded(1).nodes(1, node -> Behaviors.empty()).sqlDatabase(script).start();
  }

  /** Returns the failure, if there is one. The connection stays open. */
  private static List<SQLException> onNode(Simulation sim, Work work) {
    var failures = new ArrayList<SQLException>();
    sim.node("n1")
        .call(
            "SQL",
            system -> {
              try {
                work.run(DriverManager.getConnection("jdbc:production:shop", "shop", "secret"));
              } catch (SQLException e) {
                failures.add(e);
              }
            });
    sim.runFor(ofSeconds(1));
    return failures;
  }

  private static void createKey(Connection connection) throws SQLException {
    connection
        .createStatement()
        .execute("INSERT INTO pekko_projection_management VALUES ('a', 'b', true, 0)");
  }

  @RepeatedTest(2)
  void eachRunHasItsOwnDatabaseWhichSurvivesACrash() {
    try (var sim = start("carts/schema.sql")) {
      assertThat(onNode(sim, SqlDatabaseTest::createKey)).isEmpty();
      sim.node("n1").crash();
      sim.node("n1").restart();
      assertThat(onNode(sim, SqlDatabaseTest::createKey))
          .singleElement()
          .asString()
          .contains("primary key violation");
    }
  }

  @Test
  void transactionOfACrashedNodeIsRolledBack() {
    try (var sim = start("carts/schema.sql")) {
      assertThat(
              onNode(
                  sim,
                  it -> {
                    it.setAutoCommit(false);
                    createKey(it);
                  }))
          .isEmpty();
      sim.node("n1").crash();
      sim.node("n1").restart();
      assertThat(onNode(sim, SqlDatabaseTest::createKey)).isEmpty();
    }
  }

  @Test
  void stoppedDatabaseRefusesConnections() {
    try (var sim = start("carts/schema.sql")) {
      sim.database().stop();
      assertThat(onNode(sim, it -> {})).singleElement().asString().contains("unreachable");
    }
  }

  @Test
  void missingScriptIsNamed() {
    assertThatThrownBy(() -> start("absent.sql"))
        .hasMessageContaining("the script 'absent.sql' failed");
  }

  @Test
  void poolOutsideTheNodesUsesItsOwnUrl() throws SQLException {
    var settings = new HikariConfig();
    settings.setJdbcUrl("jdbc:h2:mem:outside");
    try (var sim = start("carts/schema.sql");
        var pool = new HikariDataSource(settings);
        var connection = pool.getConnection()) {
      assertThat(connection.getCatalog()).isEqualTo("OUTSIDE");
    }
  }
}
