package dev.troupe.core.extension;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/**
 * The exclusive right to do some work: a leadership, a lock, or the claim on a job. Thread-safe.
 */
@API(status = API.Status.STABLE)
public interface Ownership {
  /** Returns the fencing token, which is higher than that of every earlier owner. */
  long token();

  /** Returns whether there can be no other owner now. A pause can still follow the check. */
  boolean isValid();

  /** Completes if the work must stop. Its callbacks run in an actor, so they must not block. */
  CompletionStage<Done> lost();
}
