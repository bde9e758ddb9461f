package dev.troupe.benchmarks.month;

import dev.troupe.benchmarks.load.Wait;
import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** A JVM at a fixed address. It is probed for readiness, and restarted if it exits by itself. */
final class Pod {

  static final int MANAGEMENT_PORT = 7626;

  /** As in the manifests. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(90);

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final HttpClient HTTP = Tooling.httpClient(REQUEST_TIMEOUT);

  private final String address;
  private final ProcessBuilder command;
  private final IntConsumer onExit;
  private Process process;
  private boolean isDeleted;
  private volatile boolean isReady;

  /**
   * @param onExit gets the exit code whenever the JVM has exited by itself
   */
  Pod(String address, ProcessBuilder command, IntConsumer onExit) {
    this.address = address;
    this.command = command;
    this.onExit = onExit;
  }

  synchronized void start() {
    try {
      Process started = process = command.start();
      Thread.ofVirtual().start(() -> supervise(started));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void supervise(Process running) {
    try {
      while (!isReady && !running.waitFor(Wait.INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        isReady = request("GET", MANAGEMENT_PORT, "/ready").isPresent();
      }
      running.onExit().thenAccept(exited -> restart(exited.exitValue()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void restart(int exitCode) {
    isReady = false;
    if (!isDeleted) {
      onExit.accept(exitCode);
      start();
    }
  }

  /** Returns whether the running JVM has passed its readiness check once. */
  boolean isReady() {
    return isReady;
  }

  String address() {
    return address;
  }

  /** Returns the body of the response, or nothing if the request has failed. */
  Optional<String> request(String method, int port, String path) throws InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://%s:%d%s".formatted(address, port, path)))
            .method(method, BodyPublishers.noBody())
            .timeout(REQUEST_TIMEOUT);
    try {
      var response = HTTP.send(request.build(), BodyHandlers.ofString());
      return Optional.of(response.body()).filter(any -> response.statusCode() == 200);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Sends SIGTERM, and waits for the exit.
   *
   * @throws IllegalStateException if Kubernetes would have had to kill the JVM
   */
  void stop() throws InterruptedException {
    Process last = delete();
    last.toHandle().destroy(); // Process.destroy would also close standard input
    if (!last.waitFor(GRACE_PERIOD.toSeconds(), TimeUnit.SECONDS)) {
      kill();
      throw new IllegalStateException(
          "the node at %s still ran %d s after SIGTERM"
              .formatted(address, GRACE_PERIOD.toSeconds()));
    }
  }

  /** Sends SIGKILL, and waits for the exit. */
  void kill() {
    delete().destroyForcibly().onExit().join();
  }

  private synchronized Process delete() {
    isDeleted = true;
    return process;
  }
}
