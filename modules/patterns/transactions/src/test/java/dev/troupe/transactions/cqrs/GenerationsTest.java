package dev.troupe.transactions.cqrs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.transactions.cqrs.Generation.State;
import dev.troupe.transactions.example.Sales;
import dev.troupe.transactions.example.Sold;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Generations under concurrent queries and writers. */
class GenerationsTest {

  private final FragileDatabase database = new FragileDatabase("generations", () -> {});
  private final Sales sales = new Sales(1);
  private final Generations generations =
      new Generations(Customers.withTimeouts(database.fromOutside()), sales);

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  /** Each sale is of one cent. */
  private Generation sell(Generation before, int... offsets) throws SQLException {
    var events = new ArrayList<EventEnvelope>();
    for (int offset : offsets) {
      events.add(
          new EventEnvelope(Offset.sequence(offset), "till", offset, new Sold("ada", 1), 0L));
    }
    return generations.apply(
        (connection, event, ordinal) -> {
          sales.apply(connection, event);
          return true;
        },
        before,
        events,
        false,
        Connection.TRANSACTION_READ_COMMITTED);
  }

  private Generation serving(int... offsets) throws SQLException {
    var built = generations.prepare(false).getLast();
    return generations.takeOver(sell(built, offsets), Optional.empty());
  }

  private static long cents(Connection connection) throws SQLException {
    try (var select = connection.createStatement();
        var rows = select.executeQuery("SELECT SUM(cents) FROM sales")) {
      rows.next();
      return rows.getLong(1);
    }
  }

  @Test
  void queryReadsAConsistentSnapshot() throws SQLException {
    var first = serving(1, 2);
    var seen =
        generations.read(
            (connection, generation) -> {
              sell(first, 3);
              return List.of(generation.events(), cents(connection));
            });
    assertThat(seen).containsExactly(2L, 2L);
  }

  @Test
  void queryIsRetriedIfItsTablesAreDropped() throws SQLException {
    var first = serving(1, 2);
    var asked = new ArrayList<Integer>();
    long seen =
        generations.read(
            (connection, generation) -> {
              asked.add(generation.number());
              if (asked.size() == 1) {
                var second = sell(generations.prepare(true).getLast(), 1, 2, 3);
                generations.takeOver(second, Optional.of(first));
                generations.drop(first.in(State.REPLACED));
              }
              return cents(connection);
            });
    assertThat(seen).isEqualTo(3);
    assertThat(asked).containsExactly(1, 2);
  }

  @Test
  void laggingGenerationDoesNotTakeOver() throws SQLException {
    var first = serving(1, 2);
    var second = sell(generations.prepare(true).getLast(), 1, 2);
    sell(first, 3);
    assertThat(generations.takeOver(second, Optional.of(first)).state()).isEqualTo(State.BUILDING);
    second = sell(second, 3);
    assertThat(generations.takeOver(second, Optional.of(first)).state()).isEqualTo(State.SERVING);
  }

  /** The journal has deleted the first event, or the last one. */
  @Test
  void generationWithMissingEventsDoesNotTakeOver() throws SQLException {
    var first = serving(1, 2, 3);
    for (int[] left : new int[][] {{2, 3}, {1, 2}}) {
      var second = sell(generations.prepare(true).getLast(), left);
      assertThat(generations.takeOver(second, Optional.of(first)).state())
          .isEqualTo(State.INCOMPLETE);
      assertThat(generations.prepare(false).getLast().number()).isEqualTo(second.number());
      assertThat(generations.<Long>read((connection, it) -> cents(connection))).isEqualTo(3);
    }
  }

  @Test
  void generationThatAResetHasDiscardedDoesNotTakeOver() throws SQLException {
    var first = serving(1, 2);
    var second = sell(generations.prepare(true).getLast(), 1, 2);
    generations.reset();

    generations.takeOver(second, Optional.of(first));

    assertThat(generations.all())
        .extracting(Generation::state)
        .containsExactly(State.SERVING, State.REPLACED);
  }

  @Test
  void concurrentWritersApplyNoEventTwice() throws SQLException {
    var first = serving(1);
    sell(first, 2);
    assertThatThrownBy(() -> sell(first, 2)).hasMessageContaining("advanced by another process");
    assertThat(generations.<Long>read((connection, it) -> cents(connection))).isEqualTo(2);
  }

  @Test
  void queryFailsUntilTheViewIsBuilt() throws SQLException {
    sell(generations.prepare(false).getLast(), 1, 2);
    assertThatThrownBy(() -> generations.read((connection, it) -> cents(connection)))
        .isInstanceOf(NotBuiltException.class)
        .hasMessage("the view sales is being built, 2 events so far: ask again later");
  }

  @Test
  void queryOnADatabaseThatNoWriterUsesNamesTheRemedies() {
    assertThatThrownBy(() -> generations.read((connection, it) -> cents(connection)))
        .isInstanceOf(NotBuiltException.class)
        .hasMessageContainingAll("give all nodes the same one", "startOnThisNode");
  }

  /** The dump was written by the first release. */
  @Test
  void databaseOfTheFirstReleaseOpens() throws Exception {
    try (var connection = database.connect();
        var statement = connection.createStatement();
        var script = getClass().getResourceAsStream("views-version-1.sql")) {
      statement.execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
    }
    var found = generations.prepare(false);
    assertThat(found).extracting(Generation::state).containsExactly(State.SERVING, State.BUILDING);
    sell(found.getFirst(), 18);
    assertThat(generations.<Long>read((connection, it) -> cents(connection))).isEqualTo(3);
  }

  @Test
  void queryBeforeAnyTableExistsReportsThatTheViewIsNotBuilt() {
    assertThatThrownBy(() -> generations.read((connection, it) -> 0))
        .isInstanceOf(NotBuiltException.class);
  }
}
