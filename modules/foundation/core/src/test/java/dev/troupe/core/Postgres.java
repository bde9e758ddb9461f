package dev.troupe.core;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A private PostgreSQL server for the tests of one class, on loopback and in a temporary folder.
 * Register it in a static field. The tests are skipped if PostgreSQL is not installed.
 */
public final class Postgres implements BeforeEachCallback, AfterAllCallback {

  /** Where Debian and Ubuntu install each major version. */
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  private static final String USER = "postgres";

  private final String password = UUID.randomUUID().toString();
  private PrivateServer server;
  private int port;

  /** Returns the JDBC URL, with user and password. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:%d/postgres?user=%s&password=%s"
        .formatted(port, USER, password);
  }

  /** Opens a connection without auto-commit. */
  public Connection connect() throws SQLException {
    Connection connection = DriverManager.getConnection(url());
    connection.setAutoCommit(false);
    return connection;
  }

  /** Executes and commits statements. */
  public void execute(String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url());
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    Optional<Path> programs = programs();
    assumeTrue(
        programs.isPresent(),
        "PostgreSQL is not installed in " + VERSIONS + ": run apt-get install postgresql");
    if (server == null) {
      create(programs.get());
      start(programs.get());
    }
  }

  private static Optional<Path> programs() throws IOException {
    if (!Files.isDirectory(VERSIONS)) {
      return Optional.empty();
    }
    try (var versions = Files.list(VERSIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  private void create(Path programs) throws IOException, InterruptedException {
    server = new PrivateServer();
    server.write("password", password);
    server.prepare(
        "" + programs.resolve("initdb"),
        "--pgdata=data",
        "--username=" + USER,
        "--pwfile=password",
        "--auth=password",
        "--encoding=UTF8",
        "--no-locale",
        "--no-sync");
  }

  private void start(Path programs) throws IOException, InterruptedException {
    port = server.port();
    server.start(
        "ready to accept connections",
        "QUIT",
        "" + programs.resolve("postgres"),
        "-Ddata",
        "--port=" + port,
        "--listen_addresses=127.0.0.1",
        "--unix_socket_directories=",
        "--shared_buffers=16MB",
        "--max_prepared_transactions=10",
        "--fsync=off");
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    if (server != null) {
      server.close();
    }
  }
}
