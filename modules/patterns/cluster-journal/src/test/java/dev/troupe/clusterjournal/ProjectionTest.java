package dev.troupe.clusterjournal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Pekko's own projections read this journal, and keep their offsets in an SQL database. */
@Timeout(120)
class ProjectionTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A connection and its transaction. */
  private record Session(Connection connection) implements JdbcSession {
    static Session open(String url) {
      try {
        var connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        return new Session(connection);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public <R> R withConnection(Function<Connection, R> action) throws Exception {
      return action.apply(connection);
    }

    @Override
    public void commit() throws SQLException {
      connection.commit();
    }

    @Override
    public void rollback() throws SQLException {
      connection.rollback();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }

  /** A row for each event, in the transaction that keeps the offset. */
  private static final class Rows extends JdbcHandler<EventEnvelope<String>, Session> {
    @Override
    public void process(Session session, EventEnvelope<String> envelope) throws SQLException {
      try (var insert =
          session.connection().prepareStatement("insert into fruit (name) values (?)")) {
        insert.setString(1, envelope.event());
        insert.executeUpdate();
      }
    }
  }

  private final Config config = TckConfig.in("projection");

  @TempDir Path folder;
  private String url;

  @BeforeEach
  void createTable() throws SQLException {
    url = "jdbc:h2:%s/rows;DB_CLOSE_DELAY=-1".formatted(folder);
    try (var connection = DriverManager.getConnection(url);
        var create = connection.createStatement()) {
      create.execute("create table fruit (number identity, name varchar)");
    }
  }

  private List<String> rows() {
    var rows = new ArrayList<String>();
    try (var connection = DriverManager.getConnection(url);
        var all =
            connection.createStatement().executeQuery("select name from fruit order by number")) {
      while (all.next()) {
        rows.add(all.getString(1));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    return rows;
  }

  private Behavior<ProjectionBehavior.Command> exactlyOnce(ActorSystem<?> system) {
    return ProjectionBehavior.create(
        JdbcProjection.exactlyOnce(
            ProjectionId.of("fruit", "all"),
            EventSourcedProvider.<String>eventsBySlices(
                system, ClusterReadJournal.IDENTIFIER, "Fruit", 0, 1023),
            () -> Session.open(url),
            Rows::new,
            system));
  }

  private void inSystem(List<String> added, List<String> expected) {
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                    """
                    pekko.projection.jdbc.dialect = "h2-dialect"
                    pekko.projection.jdbc.blocking-jdbc-dispatcher.thread-pool-executor.fixed-pool-size = 2
                    """)
                .withFallback(config));
    try {
      JdbcProjection.createTablesIfNotExists(() -> Session.open(url), kit.system())
          .toCompletableFuture()
          .join();
      kit.spawn(exactlyOnce(kit.system()));
      TestProbe<Done> done = kit.createTestProbe();
      for (String text : added) {
        kit.spawn(new Notes("Fruit|" + text)).tell(new Notes.Add(List.of(text), done.ref()));
        done.receiveMessage(TIMEOUT);
      }
      done.awaitAssert(
          TIMEOUT,
          () -> {
            assertThat(rows()).isEqualTo(expected);
            return null;
          });
    } finally {
      kit.shutdownTestKit();
    }
  }

  /** These ids belong to several groups. */
  @Test
  void eachEventOfATypeIsProjectedOnceOverARestart() {
    inSystem(List.of("apple", "berry"), List.of("apple", "berry"));
    inSystem(List.of("cherry"), List.of("apple", "berry", "cherry"));
  }
}
