package dev.troupe.core.runner;

import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Describes one call of the application's code.
 *
 * @param item such as a job's id. A runner makes the calls of one item one at a time, in order
 * @param step what is done for the item, such as {@code charge} or {@code send}
 * @param number from 1
 * @param timeout counts from when the call gets its permit. More than 200 days counts as 200 days
 * @param trace the stored context of the trace that the call belongs to
 * @param idempotencyKey the key that Troupe gives to the code, if any; see {@link OwnKey}
 */
@API(status = API.Status.INTERNAL)
public record Attempt(
    String item,
    String step,
    int number,
    Duration timeout,
    Optional<String> trace,
    Optional<String> idempotencyKey) {

  public Attempt(String item, String step, int number, Duration timeout, Optional<String> trace) {
    this(item, step, number, timeout, trace, Optional.empty());
  }

  public Attempt(String item, String step, int number, Duration timeout) {
    this(item, step, number, timeout, Optional.empty());
  }

  public Attempt withIdempotencyKey(String key) {
    return new Attempt(item, step, number, timeout, trace, Optional.of(key));
  }
}
