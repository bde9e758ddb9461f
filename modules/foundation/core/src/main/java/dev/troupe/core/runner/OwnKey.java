package dev.troupe.core.runner;

import dev.troupe.core.extension.RejectedException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The requests that one attempt makes under its own idempotency key. Only the attempts of one step
 * use that key. So if it is taken by other data, an earlier attempt has made the request, perhaps
 * with another timestamp, and this attempt may adopt that one.
 *
 * <p>An attempt that makes different requests under the key in one scope adopts none, or else is
 * refused the later ones. Otherwise all could succeed although only one has taken effect. Its retry
 * could adopt the first request for the second, so its saga is parked instead. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class OwnKey {
  private static final String REUSED = "One attempt has made different requests under its own key";

  private enum State {
    SINGLE,
    ADOPTED,
    AMBIGUOUS
  }

  private record Use(Object request, State state) {}

  private final Optional<String> key;
  private final Map<String, Use> byScope = new TreeMap<>();
  private boolean isReused;

  OwnKey(Optional<String> key) {
    this.key = key;
  }

  /**
   * Returns that of the attempt which this thread runs, if this is its key, and otherwise one that
   * adopts nothing.
   */
  public static OwnKey of(String key) {
    return StageTracker.currentKey()
        .filter(it -> it.key.filter(own -> own.equals(key)).isPresent())
        .orElseGet(() -> new OwnKey(Optional.empty()));
  }

  /**
   * Notes a request before it is sent, and returns false if it must be rejected instead.
   *
   * @param scope within which keys are compared, such as one queue
   * @param request an immutable value, compared with {@code equals}
   */
  public synchronized boolean admit(String scope, Object request) {
    Use first = byScope.computeIfAbsent(scope, any -> new Use(request, State.SINGLE));
    if (first.request().equals(request)) {
      return true;
    }
    isReused = key.isPresent();
    if (first.state() == State.ADOPTED) {
      return false;
    }
    byScope.put(scope, new Use(first.request(), State.AMBIGUOUS));
    return true;
  }

  /** Returns whether an admitted request, whose key has other data, counts as that earlier one. */
  public synchronized boolean adoptEarlier(String scope) {
    Use first = byScope.get(scope);
    if (key.isEmpty() || first == null || first.state() == State.AMBIGUOUS) {
      return false;
    }
    byScope.put(scope, new Use(first.request(), State.ADOPTED));
    return true;
  }

  /** Puts a reuse first in the attempt's failure, whatever its code has made of the rejection. */
  synchronized Throwable explained(Throwable failure) {
    return isReused ? RejectedException.byTroupe(REUSED).initCause(failure) : failure;
  }

  /** Returns whether an attempt has failed by reusing its key. Only text reaches another node. */
  public static boolean isReuse(String failure) {
    return failure.startsWith(RejectedException.class.getName() + ": " + REUSED);
  }
}
