package dev.troupe.coordination.jobs;

import com.typesafe.config.Config;
import dev.troupe.coordination.CoordinationSettings;
import dev.troupe.core.actor.Actors;
import dev.troupe.core.extension.RetryPolicy;
import dev.troupe.core.runner.CallLimit;
import dev.troupe.core.settings.Keys;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The settings {@code troupe.coordination.jobs}, which {@code reference.conf} documents.
 *
 * @param timeout of one attempt
 * @param retention of dead letters; zero for no limit
 * @param singleThreaded whether a job waits until the function of the previous one has returned or
 *     timed out
 */
@API(status = API.Status.INTERNAL)
public record WorkerSettings(
    RetryPolicy retry,
    CallLimit limit,
    Duration timeout,
    Duration retention,
    boolean singleThreaded) {
  private static final String PATH = "troupe.coordination.jobs";
  private static final int MAX_CONCURRENCY = 1_000;

  /** One job at a time, and up to four stragglers. */
  private static final CallLimit DEFAULT_LIMIT = new CallLimit(1, 4, Duration.ofSeconds(25));

  public WorkerSettings {
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "invalid job timeout %s: use a positive duration".formatted(timeout));
    }
    timeout = Actors.capped(timeout);
  }

  public static WorkerSettings from(Config config) {
    var keys = new Keys(config);
    int concurrency = keys.integer(PATH + ".concurrency", 1, MAX_CONCURRENCY);
    boolean isChosen = keys.isSet(PATH + ".concurrency") || concurrency != DEFAULT_LIMIT.permits();
    return new WorkerSettings(
        RetryPolicy.from(config, PATH),
        isChosen ? CallLimit.strict(concurrency) : DEFAULT_LIMIT,
        CoordinationSettings.from(config).jobTimeout(),
        keys.duration(PATH + ".dead-letter-retention", Duration.ZERO),
        false);
  }

  public WorkerSettings withRetry(RetryPolicy other) {
    return new WorkerSettings(other, limit, timeout, retention, singleThreaded);
  }

  public WorkerSettings withConcurrency(int other) {
    if (other < 1 || other > MAX_CONCURRENCY) {
      throw new IllegalArgumentException(
          "invalid concurrency %d: use 1 to %d".formatted(other, MAX_CONCURRENCY));
    }
    return new WorkerSettings(retry, CallLimit.strict(other), timeout, retention, singleThreaded);
  }

  public WorkerSettings withTimeout(Duration other) {
    return new WorkerSettings(retry, limit, other, retention, singleThreaded);
  }

  /** Returns settings under which a default worker overlaps only the stages of its jobs. */
  public WorkerSettings singleThreadedByDefault() {
    return new WorkerSettings(retry, limit, timeout, retention, limit.equals(DEFAULT_LIMIT));
  }

  /**
   * Returns settings under which a default worker runs no job beside one that has not timed out.
   */
  WorkerSettings serialUntilTimeout() {
    var serial = new CallLimit(limit.permits(), limit.maxStragglers(), timeout);
    return new WorkerSettings(retry, serial, timeout, retention, singleThreaded);
  }
}
