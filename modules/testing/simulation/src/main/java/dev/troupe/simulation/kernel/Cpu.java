package dev.troupe.simulation.kernel;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * The single processor of a slow host. Steps normally take no time; here they queue in FIFO order,
 * and each takes effect at the end of its time.
 */
@API(status = API.Status.INTERNAL)
public final class Cpu {

  private record Queued(Task task, Alarm alarm, long number) {}

  private static final Comparator<Queued> GUARDIANS_FIRST =
      Comparator.comparingInt((Queued queued) -> queued.task().subject().length())
          .thenComparingLong(Queued::number);

  private final Loop loop;
  private final Map<Task, Queued> due = new IdentityHashMap<>();
  private long queuedSoFar;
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
    if (due.remove(task) != null) {
      return true;
    }
    freeAt = Math.max(freeAt, loop.stepBegan()) + nanosPerStep;
    due.put(task, new Queued(task, loop.at(freeAt, task), queuedSoFar++));
    return false;
  }

  /** Removes a task of a paused host from the queue. It queues again after the pause. */
  public void forget(Task task) {
    due.remove(task);
  }

  /**
   * Removes the queued step of a system actor, or returns {@code null}. A step that blocks until a
   * new system actor responds needs that actor's guardian, whose mailbox can be in this queue.
   */
  public Task takeSystemActor(Predicate<Task> wanted) {
    return due.values().stream()
        .filter(queued -> queued.alarm().isSet() && queued.task().kind().equals("actor"))
        .filter(queued -> queued.task().subject().toString().startsWith("/system"))
        .filter(queued -> wanted.test(queued.task()))
        .min(GUARDIANS_FIRST)
        .map(
            first -> {
              first.alarm().cancel();
              due.remove(first.task());
              return first.task();
            })
        .orElse(null);
  }
}
