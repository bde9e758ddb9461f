package dev.troupe.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** What a {@link Driver} needs from the world that it runs in. All callbacks run on one thread. */
@API(status = API.Status.INTERNAL)
public interface Transport {
  List<String> nodes();

  /** Sends a call, whose argument is JSON. Exactly one reply follows, but never at once. */
  void send(String node, String operation, String argument, Consumer<Reply> then);

  void after(Duration delay, Runnable task);

  /** Returns the time on the clock of the trace events. */
  Instant now();

  /** Returns an unused process number of the history. */
  int newProcess();

  /**
   * Runs the task once all nodes serve, and their jobs, sagas, outboxes and views are idle. A world
   * that waits for this before it calls {@link Driver#settle} need not wait again.
   */
  default void awaitBackgroundWork(Runnable then) {
    then.run();
  }

  /** Describes what {@link #awaitBackgroundWork} is waiting for, while it does. */
  default Optional<String> backgroundWork() {
    return Optional.empty();
  }
}
