package dev.troupe.simulation.kernel;

import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/** The owner of a step: an incarnation of a node, or the world around the nodes. */
@API(status = API.Status.INTERNAL)
public interface Host {

  /** Returns the name for messages. */
  String name();

  /** Returns the name for the trace. */
  Label label();

  /** A dead host runs no more steps. */
  boolean alive();

  /** A paused host runs its steps later. */
  boolean paused();

  /** Returns whether the caller is the application's main method. */
  default boolean isInMain() {
    return false;
  }

  /** Defers a step until the pause ends. */
  void hold(Task task);

  /** Returns whether a step can run now. If not, it is resubmitted when the processor is free. */
  boolean admits(Task task);

  /** Removes a step that waits for the processor, for {@link Loop#await}, or returns null. */
  default Task takeQueued(Predicate<Task> wanted) {
    return null;
  }

  /** Returns the host's monotonic clock, in nanoseconds. */
  long monotonicNanos();

  /** Returns the host's wall clock, in milliseconds since the epoch. */
  long wallMillis();

  /** Converts a duration from the host's clock to the loop's. */
  long toLoopNanos(long nanos);

  /** Returns the replacement for the system randomness that libraries use. */
  RandomGenerator ambient();
}
