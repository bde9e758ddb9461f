package dev.troupe.resilience;

import java.io.InputStream;
import java.io.Reader;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.stream.BaseStream;
import org.apiguardian.api.API;

/** Passes the result of an attempt on, or closes it if nobody waits for it any more. */
@API(status = API.Status.INTERNAL)
public final class Results {

  private Results() {}

  /** Completes the future, unless it has timed out or was cancelled. */
  public static <T> void deliver(CompletableFuture<T> to, T value) {
    if (!to.complete(value)) {
      discard(value);
    }
  }

  /**
   * Closes only what is read once. Other resources, such as a cached client, may still be in use.
   */
  private static void discard(Object value) {
    switch (value) {
      case HttpResponse<?> response when response.body() instanceof AutoCloseable body ->
          close(body);
      case InputStream stream -> close(stream);
      case Reader reader -> close(reader);
      case BaseStream<?, ?> stream -> close(stream);
      case null, default -> {}
    }
  }

  private static void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      // The call has already failed, so there is nobody to report this to.
    }
  }
}
