package dev.troupe.harness.cluster;

import dev.troupe.harness.support.Tooling;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls the readiness of nodes over HTTP, without blocking the loop. */
final class Readiness implements AutoCloseable {

  private static final Duration PERIOD = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Loopback answers at once; a full backlog of connections does not. */
  private static final int PROBE_MILLIS = 20;

  private final HttpClient client = Tooling.httpClient(TIMEOUT);
  private final WorldLoop loop;

  Readiness(WorldLoop loop) {
    this.loop = loop;
  }

  /** Calls {@code onReady} on the loop when the node first responds with 200, unless cancelled. */
  void watch(URI node, BooleanSupplier stillWanted, Runnable onReady) {
    if (!stillWanted.getAsBoolean()) {
      return;
    }
    if (isServed(node)) {
      ask(node, stillWanted, onReady);
    } else {
      loop.after(PERIOD, () -> watch(node, stillWanted, onReady));
    }
  }

  /** Probing the port costs microseconds of CPU, but a refused HTTP request costs milliseconds. */
  private static boolean isServed(URI node) {
    try (var probe = new Socket()) {
      probe.connect(new InetSocketAddress(node.getHost(), node.getPort()), PROBE_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void ask(URI node, BooleanSupplier stillWanted, Runnable onReady) {
    HttpRequest request = HttpRequest.newBuilder(node.resolve("/ready")).timeout(TIMEOUT).build();
    client
        .sendAsync(request, BodyHandlers.discarding())
        .handle((response, failure) -> failure == null && response.statusCode() == 200)
        .thenAccept(
            ready ->
                loop.post(
                    () -> {
                      if (!stillWanted.getAsBoolean()) {
                        return;
                      }
                      if (ready) {
                        onReady.run();
                      } else {
                        loop.after(PERIOD, () -> watch(node, stillWanted, onReady));
                      }
                    }));
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
