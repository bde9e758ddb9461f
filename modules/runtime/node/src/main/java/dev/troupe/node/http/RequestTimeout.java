package dev.troupe.node.http;

import com.typesafe.config.Config;
import dev.troupe.core.settings.Keys;
import dev.troupe.node.endpoints.GroupEndpoints;
import java.time.Duration;
import java.util.List;

/**
 * The server's request timeout. The handlers' own timeouts must be shorter, because a handler can
 * report a more precise outcome.
 */
public final class RequestTimeout {

  private static final String KEY = "pekko.http.server.request-timeout";

  /** A handler waits one second longer than its backend, and the response may take another. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private RequestTimeout() {}

  /**
   * Checks that the node's own handlers time out before the server does.
   *
   * @throws dev.troupe.core.settings.SettingsException if a timeout is too long; it names the key
   */
  public static void check(Config config) {
    for (String key :
        List.of("troupe.paxos.timeout", "troupe.registers.timeout", "troupe.store.timeout")) {
      check(config, key);
    }
  }

  /** Checks the same for a handler whose backend has the timeout {@code key}. */
  public static void check(Config config, String key) {
    var keys = new Keys(config);
    Duration limit = keys.duration(KEY, GroupEndpoints.LONGEST.plus(GRACE));
    Duration max = limit.minus(GRACE);
    if (keys.duration(key, Duration.ofMillis(1)).compareTo(max) > 0) {
      throw keys.refuse(
          key,
          "make it at most %d ms, or raise %s = %d ms: it is to be %d ms longer"
              .formatted(max.toMillis(), KEY, limit.toMillis(), GRACE.toMillis()));
    }
  }
}
