package dev.troupe.node.http;

import com.typesafe.config.Config;
import dev.troupe.coordination.fencing.Ledger;
import dev.troupe.core.settings.Keys;
import dev.troupe.core.settings.RenamedSettings;
import dev.troupe.node.api.Answer;
import dev.troupe.node.desk.GroupsDesk;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * The server's request timeout. The handlers' own timeouts must be shorter, because a handler can
 * report a more precise outcome.
 */
final class RequestTimeout {

  static final String KEY = "pekko.http.server.request-timeout";
  private static final String LOG = "troupe.replicated-log.";
  private static final String LEDGER = LOG + "groups." + Ledger.GROUP;

  /** A handler waits one second longer than its backend, and the response may take another. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  private RequestTimeout() {}

  /**
   * Checks that all handlers time out before the server does.
   *
   * @param groups the groups that this node hosts
   * @throws dev.troupe.core.settings.SettingsException if a timeout is too long; it names the key
   */
  static void check(Config config, Set<String> groups) {
    var keys = new Keys(RenamedSettings.apply(config, LEDGER, "troupe.replicated-log"));
    Duration limit = keys.duration(KEY, GroupsDesk.LONGEST.plus(GRACE));
    for (String key : timeouts(keys.config(), groups)) {
      Duration most = limit.minus(GRACE);
      if (keys.duration(key, Duration.ofMillis(1)).compareTo(most) > 0) {
        throw keys.refuse(
            key,
            "make it at most %d ms, or raise %s = %d ms: it is to be %d ms longer"
                .formatted(most.toMillis(), KEY, limit.toMillis(), GRACE.toMillis()));
      }
    }
  }

  /** Returns the keys of the backends' timeouts. */
  private static Set<String> timeouts(Config config, Set<String> groups) {
    var keys =
        new TreeSet<>(
            Set.of("troupe.registers.timeout", "troupe.store.timeout", "troupe.paxos.timeout"));
    if (groups.contains(Ledger.GROUP)) {
      String own = LEDGER + ".timeout";
      keys.add(config.hasPath(own) ? own : LOG + "timeout");
    }
    return keys;
  }

  /** Responds to a timeout with 504. Pekko's default of 503 would claim that nothing was done. */
  static Route told(Route route) {
    var late =
        Answer.of(
            504,
            "outcome",
            "unknown",
            "error",
            "this node did not answer in time: it may or may not have acted; repeat the request as it is");
    var close = Connection.create("close"); // Pekko closes it without saying so
    return Directives.withRequestTimeoutResponse(
        request -> Api.response(late).addHeader(close), () -> route);
  }
}
