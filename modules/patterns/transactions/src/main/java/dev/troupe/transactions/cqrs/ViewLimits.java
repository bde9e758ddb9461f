package dev.troupe.transactions.cqrs;

import com.typesafe.config.Config;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** The timeouts and limits of {@code troupe.cqrs}; {@code reference.conf} explains each. */
record ViewLimits(
    Duration applyTimeout,
    Duration queryTimeout,
    Duration databaseTimeout,
    Duration stragglerAfter,
    int maxStragglers,
    int maxQueries) {
  static ViewLimits from(Config config) {
    var keys = new Keys(config);
    Function<String, Duration> time =
        key -> Actors.capped(keys.duration("troupe.cqrs." + key, Duration.ofMillis(1)));
    Duration applyTimeout = time.apply("apply-timeout");
    return new ViewLimits(
        applyTimeout,
        time.apply("query-timeout"),
        Collections.max(List.of(time.apply("database-timeout"), applyTimeout.multipliedBy(2))),
        time.apply("straggler-after"),
        keys.integer("troupe.cqrs.max-stragglers", 1, 100_000),
        keys.integer("troupe.cqrs.max-concurrent-queries", 1, 100_000));
  }

  /** Returns the time after which a transaction takes no further event, and a lock wait fails. */
  Duration transactionTime() {
    return databaseTimeout.dividedBy(4);
  }
}
