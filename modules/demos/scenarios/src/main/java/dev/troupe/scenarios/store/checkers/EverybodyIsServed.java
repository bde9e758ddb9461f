package dev.troupe.scenarios.store.checkers;

import dev.troupe.checkers.CheckResult;
import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.form.NamedChecker;
import dev.troupe.checkers.form.Values;
import dev.troupe.checkers.history.Call;
import dev.troupe.checkers.history.History;
import dev.troupe.checkers.history.Operation.Type;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that no client goes without a successful request for longer than a limit, on either side
 * of a partition. A field of each request has the form {@code CLIENT/NUMBER}.
 *
 * <p>Unknown if no request succeeded.
 */
public final class EverybodyIsServed extends NamedChecker {
  private final String function;
  private final String field;
  private final Duration timeout;

  /** Checks the writes to a store, with a limit of eight seconds. */
  public EverybodyIsServed() {
    this("put", "value", Duration.ofSeconds(8));
  }

  /**
   * @param function the calls' name in the history
   * @param field the request's field that has the form {@code client-1/17}
   * @param timeout the limit
   */
  public EverybodyIsServed(String function, String field, Duration timeout) {

    this.function = function;
    this.field = field;
    this.timeout = timeout;
  }

  @Override
  public CheckResult check(History history) {
    Map<String, Long> servedAt = new TreeMap<>();
    Duration longest = Duration.ZERO;
    var findings = findings();
    for (Call call : history.calls(function)) {
      var asked = Fields.argument(call);
      String client = asked.text(field).replaceFirst("/[^/]*$", "");
      long since = servedAt.computeIfAbsent(client, any -> call.invocation().timeNanos());
      if (call.outcome() == Type.OK) {
        servedAt.put(client, call.completion().orElseThrow().timeNanos());
        continue;
      }
      var time = Duration.ofNanos(call.invocation().timeNanos() - since);
      longest = longest.compareTo(time) < 0 ? time : longest;
      if (time.compareTo(timeout) > 0) {
        findings
            .add(
                "operation %d: %s has tried for %.1f s",
                call.invocation().index(), client, time.toMillis() / 1e3)
            .culprit(call);
      }
    }
    return findings
        .ifBroken("a client was not served for %d s", longest.toSeconds())
        .unknownIf(servedAt.isEmpty(), "no requests were made")
        .elseHolds(
            Values.succeeded(history, function).size(),
            "no client retried for longer than %.1f s",
            longest.toMillis() / 1e3);
  }
}
