package dev.troupe.coordination.jobs;

import com.typesafe.config.Config;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The settings {@code troupe.coordination.jobs}, which {@code reference.conf} documents.
 *
 * @param timeout of one attempt
 * @param retention of dead letters; zero for no limit
 */
@API(status = API.Status.INTERNAL)
public record WorkerSettings(
    RetryPolicy retry, int concurrency, Duration timeout, Duration retention) {
  private static final String PATH = "troupe.coordination.jobs";
  private static final int MAX_CONCURRENCY = 1_000;

  public WorkerSettings {
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "invalid job timeout %s: use a positive duration".formatted(timeout));
    }
    if (concurrency < 1 || concurrency > MAX_CONCURRENCY) {
      throw new IllegalArgumentException(
          "invalid concurrency %d: use 1 to %d".formatted(concurrency, MAX_CONCURRENCY));
    }
    timeout = Actors.capped(timeout);
  }

  public static WorkerSettings from(Config config) {
    var keys = new Keys(config);
    return new WorkerSettings(
        RetryPolicy.from(config, PATH),
        keys.integer(PATH + ".concurrency", 1, MAX_CONCURRENCY),
        CoordinationSettings.from(config).jobTimeout(),
        keys.duration(PATH + ".dead-letter-retention", Duration.ZERO));
  }

  public WorkerSettings withRetry(RetryPolicy other) {
    return new WorkerSettings(other, concurrency, timeout, retention);
  }

  public WorkerSettings withConcurrency(int other) {
    return new WorkerSettings(retry, other, timeout, retention);
  }

  public WorkerSettings withTimeout(Duration other) {
    return new WorkerSettings(retry, concurrency, other, retention);
  }
}
