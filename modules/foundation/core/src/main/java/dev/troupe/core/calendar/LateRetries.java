package dev.troupe.core.calendar;

import dev.troupe.core.extension.RejectedException;
import dev.troupe.core.node.NodeContext;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apiguardian.api.API;

/**
 * Rejects a manual retry of an item that is older than the idempotency keys that it may have used.
 *
 * @param ttl the age from which a retry is rejected
 */
@API(status = API.Status.INTERNAL)
public record LateRetries(Duration ttl, Instant now) {
  private static final List<String> OWN_TTLS =
      List.of(
          "troupe.saga.finished-ttl",
          "troupe.saga.sessions.window",
          "troupe.replicated-log.idempotency-window");

  /** Returns the check for items whose times follow the calendar. */
  public static LateRetries of(ActorSystem<?> system, NodeContext node) {
    return at(
        system,
        ClusterCalendar.correctedWallTime(system, node).plus(SkippedTime.of(system).total()));
  }

  public static LateRetries at(ActorSystem<?> system, Instant now) {
    var config = system.settings().config();
    var keys = new Keys(config);
    var check = new LateRetries(keys.idempotencyTtl(), now);
    for (String own : OWN_TTLS) {
      if (config.hasPath(own)) {
        // Most items use no key of this kind, so a short TTL must not reject their ordinary retry.
        Duration ttl = keys.idempotencyTtl(own, Duration.ZERO);
        check = check.within(Collections.max(List.of(ttl, Keys.EARLIER_IDEMPOTENCY_TTL)));
      }
    }
    return check;
  }

  /** Returns the check for keys that last at most this long. */
  public LateRetries within(Duration limit) {
    return new LateRetries(Collections.min(List.of(ttl, limit)), now);
  }

  /**
   * Checks an item that version 0.5 may have run, whose keys were shorter-lived.
   *
   * @param longKeysSince from when no such version has run it; empty if one still may
   */
  public void check(String item, Instant began, Optional<Instant> longKeysSince) {
    boolean isEarlier = longKeysSince.map(began::isBefore).orElse(true);
    (isEarlier ? within(Keys.EARLIER_IDEMPOTENCY_TTL) : this).check(item, began);
  }

  /**
   * Throws a {@link RejectedException} that asks for a confirmation, if the item is too old.
   *
   * @param item such as "job 7"
   * @param began when it may have first used a key
   */
  public void check(String item, Instant began) {
    Duration age = Duration.between(began, now);
    if (age.compareTo(ttl) >= 0) {
      throw RejectedException.unconfirmed(
          ("Nothing was retried: %s dates from %s ago, and idempotency keys last %s."
                  + " Each start, perform, enqueue and submit of its earlier attempts could take effect again."
                  + " Check what they did, and then retry with --confirm, ?confirm=true or deadLetterQueue().confirmed()")
              .formatted(item, text(age), text(ttl)));
    }
  }

  private static String text(Duration time) {
    if (time.toDays() > 2) {
      return time.toDays() + " days";
    }
    return time.toHours() > 1 ? time.toHours() + " hours" : time.toSeconds() + " s";
  }
}
