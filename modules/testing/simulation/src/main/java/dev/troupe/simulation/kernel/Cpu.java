package dev.troupe.simulation.kernel;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apiguardian.api.API;

/**
 * The single processor of a slow host. Steps normally take no time; here they queue in FIFO order,
 * and each takes effect at the end of its time.
 */
@API(status = API.Status.INTERNAL)
public final class Cpu {

  private final Loop loop;
  private final Set<Task> due = Collections.newSetFromMap(new IdentityHashMap<>());
  private long nanosPerStep;
  private long freeAt;

  public Cpu(Loop loop) {
    this.loop = loop;
  }

  /** Sets the duration of further steps. Steps that are already queued keep their positions. */
  public void nanosPerStep(long nanos) {
    nanosPerStep = nanos;
  }

  /** Returns true if the step's time has passed. Otherwise the step is resubmitted when it has. */
  public boolean admits(Task task) {
    if (nanosPerStep == 0 && freeAt <= loop.stepBegan()) {
      return true;
    }
    if (due.remove(task)) {
      return true;
    }
    freeAt = Math.max(freeAt, loop.stepBegan()) + nanosPerStep;
    due.add(task);
    loop.at(freeAt, task);
    return false;
  }

  /** Removes a task of a paused host from the queue. It queues again after the pause. */
  public void forget(Task task) {
    due.remove(task);
  }
}
