package dev.troupe.coordination.extension;

import dev.troupe.core.extension.Ownership;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/** A lock as its holder sees it. Thread-safe. */
@API(status = API.Status.STABLE)
public interface HeldLock extends Ownership {

  /** Returns the fencing token, which is higher than that of every earlier holder. */
  @Override
  long token();

  /** Returns whether no other caller can hold the lock now. A pause can still follow the check. */
  @Override
  boolean isValid();

  /** Completes if the work must stop, because the lock is lost or the node is shutting down. */
  @Override
  CompletionStage<Done> lost();
}
