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
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pekko's own projections read both journals, and keep their offsets in an SQL database. */
@Timeout(120)
@Tag("slow")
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

  /** Inserts a row for each event, in the transaction that stores the offset. */
  private static final class Rows<E> extends JdbcHandler<E, Session> {
    private final java.util.function.Function<E, String> text;

    Rows(java.util.function.Function<E, String> text) {
      this.text = text;
    }

    @Override
    public void process(Session session, E envelope) throws SQLException {
      try (var insert =
          session.connection().prepareStatement("insert into fruit (name) values (?)")) {
        insert.setString(1, text.apply(envelope));
        insert.executeUpdate();
      }
    }
  }

  @TempDir Path folder;
  private String url;
  private String readJournal;
  private Config config;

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

  private <E> Behavior<ProjectionBehavior.Command> exactlyOnce(
      ActorSystem<?> system,
      SourceProvider<Offset, E> source,
      java.util.function.Function<E, String> text) {
    return ProjectionBehavior.create(
        JdbcProjection.exactlyOnce(
            ProjectionId.of("fruit", "all"),
            source,
            () -> Session.open(url),
            () -> new Rows<>(text),
            system));
  }

  private Behavior<ProjectionBehavior.Command> byTag(ActorSystem<?> system) {
    return exactlyOnce(
        system,
        EventSourcedProvider.<String>eventsByTag(system, readJournal, "fruit"),
        EventEnvelope::event);
  }

  private Behavior<ProjectionBehavior.Command> bySlices(ActorSystem<?> system) {
    return exactlyOnce(
        system,
        EventSourcedProvider.<String>eventsBySlices(system, readJournal, "Fruit", 0, 1023),
        org.apache.pekko.persistence.query.typed.EventEnvelope::event);
  }

  /** In the cluster journal, the ids of these texts belong to several groups. */
  private void inSystem(
      java.util.function.Function<ActorSystem<?>, Behavior<ProjectionBehavior.Command>> projection,
      List<String> added,
      List<String> expected) {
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
      kit.spawn(projection.apply(kit.system()));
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

  @ParameterizedTest
  @EnumSource
  void eachEventWithATagIsProjectedOnceOverARestart(JournalKind kind) {
    readJournal = kind.readJournal;
    config = kind.config();
    inSystem(this::byTag, List.of("apple", "berry"), List.of("apple", "berry"));
    inSystem(this::byTag, List.of("cherry"), List.of("apple", "berry", "cherry"));
  }

  @ParameterizedTest
  @EnumSource
  void eachEventOfATypeIsProjectedOnceOverARestart(JournalKind kind) {
    readJournal = kind.readJournal;
    config = kind.config();
    inSystem(this::bySlices, List.of("apple", "berry"), List.of("apple", "berry"));
    inSystem(this::bySlices, List.of("cherry"), List.of("apple", "berry", "cherry"));
  }
}
