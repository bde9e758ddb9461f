package dev.troupe.benchmarks.peers.clusterjournal;

import dev.troupe.benchmarks.log.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A private PostgreSQL server from Debian's package, with an optional synchronous standby. */
public final class Postgres implements AutoCloseable {

  private static final String USER = "troupe";

  private final Path folder;
  private final Path programs;
  private final List<Path> started = new ArrayList<>();
  private final int port;

  /**
   * @param copied whether a commit also waits until a standby has it on disk
   */
  public Postgres(boolean copied) throws IOException, InterruptedException {
    programs = programs();
    folder = Files.createTempDirectory(Path.of("/var/tmp"), "troupe-postgres");
    if (isRoot()) {
      run("chown", "postgres", folder.toString());
    }
    var ports = Loopback.freePorts(2);
    port = ports.getFirst();
    Path first = folder.resolve("first");
    server("initdb", "-D", first.toString(), "-U", USER, "-A", "trust", "-E", "UTF8");
    start(first, port);
    if (copied) {
      Path second = folder.resolve("second");
      server(
          "pg_basebackup",
          "-d",
          "host=127.0.0.1 port=%d user=%s application_name=second".formatted(port, USER),
          "-D",
          second.toString(),
          "-R");
      start(second, ports.getLast());
      query("alter system set synchronous_standby_names = 'second'");
      query("select pg_reload_conf()");
    }
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  private static Path programs() throws IOException {
    Path all = Path.of("/usr/lib/postgresql");
    if (Files.isDirectory(all)) {
      try (Stream<Path> versions = Files.list(all)) {
        var found = versions.map(it -> it.resolve("bin")).filter(Files::isDirectory).sorted();
        return found.reduce((older, newer) -> newer).orElseThrow();
      }
    }
    throw new IOException(
        "PostgreSQL was not found in %s: apt-get install postgresql".formatted(all));
  }

  private void start(Path data, int at) throws IOException, InterruptedException {
    started.addFirst(data);
    server(
        "pg_ctl",
        "-D",
        data.toString(),
        "-l",
        data + ".log",
        "-o",
        "-p %d -k %s -c listen_addresses=127.0.0.1 -c max_connections=200".formatted(at, folder),
        "-w",
        "start");
  }

  private void query(String sql) throws IOException, InterruptedException {
    server("psql", "-h", "127.0.0.1", "-p", "" + port, "-U", USER, "-c", sql, "postgres");
  }

  /** Runs a server program as the user postgres if necessary, because it refuses to run as root. */
  private void server(String program, String... arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    if (isRoot()) {
      command.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    run(command.toArray(String[]::new));
  }

  private void run(String... command) throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("out").toFile())
            .start();
    if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:%d/postgres?user=%s".formatted(port, USER);
  }

  @Override
  public void close() throws IOException, InterruptedException {
    for (Path data : started) {
      server("pg_ctl", "-D", data.toString(), "-m", "fast", "-w", "stop");
    }
    run("rm", "-r", folder.toString());
  }
}
