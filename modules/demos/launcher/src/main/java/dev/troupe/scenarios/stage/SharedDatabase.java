package dev.troupe.scenarios.stage;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.h2.tools.Server;

/**
 * A database outside the cluster, in this process's memory. All nodes of a run can reach it,
 * whatever the network faults between them.
 */
public final class SharedDatabase implements AutoCloseable {

  /** The settings that give its URL to the scenarios' own roles, and to the shops. */
  private static final List<String> URLS =
      List.of("troupe.scenario.database", "troupe.payments.database");

  private static final String LOOPBACK = "127.0.0.1";
  private static final AtomicLong RUNS = new AtomicLong();

  private final String name;
  private final Connection connection;
  private final Optional<Server> server;

  private SharedDatabase(String schema, boolean served) throws SQLException {
    // A password is required, because a database can be made to run arbitrary code.
    this.name =
        "mem:run-%d;USER=run;PASSWORD=%s".formatted(RUNS.incrementAndGet(), UUID.randomUUID());
    this.connection = DriverManager.getConnection(local());
    try (var statement = connection.createStatement()) {
      statement.execute(schema);
    }
    this.server = served ? Optional.of(serve()) : Optional.empty();
  }

  /**
   * Creates a database.
   *
   * @param schema the SQL that initializes it
   * @param served whether other processes on this machine can connect to it
   */
  public static SharedDatabase open(String schema, boolean served) {
    try {
      return new SharedDatabase(schema, served);
    } catch (SQLException e) {
      throw new IllegalStateException(
          "cannot create the nodes' shared database: " + e.getMessage(), e);
    }
  }

  private static Server serve() throws SQLException {
    System.setProperty("h2.bindAddress", LOOPBACK);
    return Server.createTcpServer("-tcpPort", "0", "-tcpDaemon").start();
  }

  private String local() {
    return "jdbc:h2:" + name;
  }

  /** Returns the settings with the database's URL. */
  public Config addUrl(Config settings) {
    var remote = server.map(it -> "jdbc:h2:tcp://%s:%d/%s".formatted(LOOPBACK, it.getPort(), name));
    return withUrl(settings, remote.orElseGet(this::local));
  }

  /** Returns the settings with this URL for the database. */
  public static Config withUrl(Config settings, String jdbcUrl) {
    var url = ConfigValueFactory.fromAnyRef(jdbcUrl);
    return URLS.stream().map(url::atPath).reduce(settings, (rest, it) -> it.withFallback(rest));
  }

  /** The database is dropped when its last connection closes. */
  @Override
  public void close() {
    server.ifPresent(Server::stop);
    try (connection;
        var statement = connection.createStatement()) {
      statement.execute("SHUTDOWN");
    } catch (SQLException e) {
      throw new IllegalStateException(
          "cannot delete the nodes' shared database: " + e.getMessage(), e);
    }
  }
}
