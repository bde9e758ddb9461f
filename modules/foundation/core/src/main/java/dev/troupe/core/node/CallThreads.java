package dev.troupe.core.node;

import org.apache.pekko.actor.setup.Setup;
import org.apiguardian.api.API;

/** Supplies the threads of a node's calls. The simulation passes its own. Thread-safe. */
@API(status = API.Status.INTERNAL)
public interface CallThreads {
  /** Runs the body on a thread of its own. */
  void start(String name, Runnable body);

  /** Returns what interrupts the calling thread, which {@link #start} has created. */
  Runnable interrupter();

  /** Returns the threads for {@code troupe.calls.threads = virtual}. A simulation keeps its own. */
  default CallThreads virtual() {
    return this;
  }

  /** Returns whether a simulated crash has ended the node, whose threads only unwind. */
  default boolean hasCrashed() {
    return false;
  }

  /** Replaces the threads of an actor system. */
  final class Replacement extends Setup {
    public final CallThreads threads;

    public Replacement(CallThreads threads) {
      this.threads = threads;
    }
  }
}
