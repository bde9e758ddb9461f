package dev.troupe.simulation.kernel;

import java.util.function.Predicate;
import org.apiguardian.api.API;

/** A scheduled task. Alarms for the same time keep the order in which they were set. */
@API(status = API.Status.INTERNAL)
public final class Alarm {

  private final Alarms alarms;
  private Task task;

  Alarm(Alarms alarms, Task task) {
    this.alarms = alarms;
    this.task = task;
  }

  /** Returns the task once, or {@code null} if it was cancelled or already taken. */
  Task take() {
    Task taken = task;
    task = null;
    return taken;
  }

  boolean matches(Predicate<Task> wanted) {
    return task != null && wanted.test(task);
  }

  void replaceIf(Predicate<Task> wanted, Task other) {
    if (matches(wanted)) {
      task = other;
    }
  }

  /** Cancels the task, and returns whether it was still pending. */
  public boolean cancel() {
    boolean first = take() != null;
    if (first) {
      alarms.oneIsCancelled();
    }
    return first;
  }

  /** Returns whether the task is still pending. */
  public boolean isSet() {
    return task != null;
  }
}
