package dev.troupe.coordination.extension;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apiguardian.api.API;

/** A lock as its holder sees it. Thread-safe. */
@API(status = API.Status.EXPERIMENTAL)
public interface HeldLock {

  /** Returns the fencing token, which is higher than that of every earlier holder. */
  long token();

  /** Returns whether no other caller can hold the lock now. A pause can still follow the check. */
  boolean isValid();

  /** Completes if the work must stop, because the lock is lost or the node is shutting down. */
  CompletionStage<Done> lost();
}
