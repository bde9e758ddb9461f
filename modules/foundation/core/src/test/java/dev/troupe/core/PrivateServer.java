package dev.troupe.core;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A server process of a test, with a temporary folder and a free port on loopback. */
public final class PrivateServer implements AutoCloseable {

  /** Stops the server when its standard input closes, so that it cannot outlive a killed JVM. */
  private static final String UNTIL_END_OF_INPUT = "\"$@\" & read line; kill -$0 $!; wait";

  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  /** The id of the user nobody. Database servers refuse to run as root. */
  private static final int NOBODY = 65_534;

  private final Path folder = owned(Files.createTempDirectory("troupe-server"));
  private int port;
  private Process server;

  public PrivateServer() throws IOException {}

  /** Returns the path of a server program, or skips the test. */
  public static String installed(String program) {
    var found =
        Stream.of("/usr/sbin", "/usr/local/sbin")
            .map(it -> Path.of(it, program))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(found.isPresent(), program + " is not installed");
    return found.get().toString();
  }

  /** Returns a port that was free at the first call. */
  public int port() throws IOException {
    if (port == 0) {
      try (var free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
        port = free.getLocalPort();
      }
    }
    return port;
  }

  /** Writes a file into the server's working directory. */
  public Path write(String name, String text) throws IOException {
    return owned(Files.writeString(folder.resolve(name), text));
  }

  private static Path owned(Path file) throws IOException {
    return IS_ROOT ? Files.setAttribute(file, "unix:uid", NOBODY) : file;
  }

  /** Runs a command to completion. */
  public void prepare(String... command) throws IOException, InterruptedException {
    if (run(List.of(), command).waitFor() != 0) {
      throw new IllegalStateException(command[0] + " failed:\n" + log());
    }
  }

  /** Starts the server, and waits until it logs the given text. */
  public void start(String readyText, String stopSignal, String... command)
      throws IOException, InterruptedException {
    server = run(List.of("sh", "-c", UNTIL_END_OF_INPUT, stopSignal), command);
    for (int attempt = 0; !log().contains(readyText); attempt++) {
      if (attempt == 1_200 || server.waitFor(50, TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException(command[0] + " did not start:\n" + log());
      }
    }
  }

  private Process run(List<String> wrapper, String... command) throws IOException {
    var all = new ArrayList<String>();
    if (IS_ROOT) {
      all.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    all.addAll(wrapper);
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

  @Override
  public void close() throws IOException {
    if (server != null) {
      server.getOutputStream().close();
      server.onExit().join();
    }
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
