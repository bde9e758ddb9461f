package dev.troupe.core.runner;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.apiguardian.api.API;

/** Divides a {@linkplain Runner#compute computation} into steps that share its thread. */
@API(status = API.Status.INTERNAL)
public interface Steps {

  /**
   * Names the next step in the MDC, and restarts the timeout.
   *
   * @throws CancellationException if an earlier step has timed out
   */
  void begin(String step, Duration timeout);
}
