package dev.troupe.core;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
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

  /** Stops the server when its standard input closes, so that it cannot outlive a killed JVM. */
  private static final String UNTIL_END_OF_INPUT = "\"$@\" & read line; kill -QUIT $!; wait";

  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final String password = UUID.randomUUID().toString();
  private Path folder;
  private Process server;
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
    folder = Files.createTempDirectory("troupe-postgres");
    Path passwordFile = Files.writeString(folder.resolve("password"), password);
    if (IS_ROOT) {
      var owner =
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER);
      Files.setOwner(folder, owner);
      Files.setOwner(passwordFile, owner);
    }
    Process initdb =
        run(
            "" + programs.resolve("initdb"),
            "--pgdata=data",
            "--username=" + USER,
            "--pwfile=password",
            "--auth=password",
            "--encoding=UTF8",
            "--no-locale",
            "--no-sync");
    if (initdb.waitFor() != 0) {
      throw failure("initdb failed");
    }
  }

  private void start(Path programs) throws IOException, InterruptedException {
    try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      port = free.getLocalPort();
    }
    server =
        run(
            "sh",
            "-c",
            UNTIL_END_OF_INPUT,
            "sh",
            "" + programs.resolve("postgres"),
            "-Ddata",
            "--port=" + port,
            "--listen_addresses=127.0.0.1",
            "--unix_socket_directories=",
            "--shared_buffers=16MB",
            "--fsync=off");
    for (int attempt = 0; !log().contains("ready to accept connections"); attempt++) {
      if (attempt == 1_200 || server.waitFor(50, TimeUnit.MILLISECONDS)) {
        throw failure("PostgreSQL did not start");
      }
    }
  }

  /** PostgreSQL refuses to run as root. */
  private Process run(String... command) throws IOException {
    var all = new ArrayList<String>();
    if (IS_ROOT) {
      all.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"));
    }
    all.addAll(List.of(command));
    return new ProcessBuilder(all)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  private IllegalStateException failure(String what) throws IOException {
    return new IllegalStateException(what + ":\n" + log());
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
    if (server != null) {
      server.getOutputStream().close();
      server.waitFor();
    }
    if (folder != null) {
      try (var files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
