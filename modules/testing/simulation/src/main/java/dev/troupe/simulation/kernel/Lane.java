package dev.troupe.simulation.kernel;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apiguardian.api.API;

/** Runs tasks one at a time in FIFO order, like a single thread or a connection. */
@API(status = API.Status.INTERNAL)
public final class Lane {

  /**
   * A queued task.
   *
   * @param from when it was submitted, including the time that the submitting step had spent: a
   *     reply sent after an fsync must not arrive before the fsync completes
   */
  private record Waiting(Task task, long from) {}

  private final Loop loop;
  private Deque<Waiting> waiting; // created on demand, since there can be millions of lanes
  private boolean occupied;

  public Lane(Loop loop) {
    this.loop = loop;
  }

  /** Runs the task after all earlier ones. */
  public void submit(Task task) {
    if (occupied) {
      if (waiting == null) {
        waiting = new ArrayDeque<>();
      }
      waiting.add(new Waiting(loop.withCause(task), loop.nanos()));
    } else {
      occupied = true;
      loop.submit(turn(task));
    }
  }

  private Task turn(Task task) {
    return new Task(task.host(), task.kind(), task.subject(), () -> run(task));
  }

  private void run(Task task) {
    try {
      task.body().run();
    } finally {
      Waiting following = waiting == null ? null : waiting.poll();
      occupied = following != null;
      if (occupied) {
        next(following);
      }
    }
  }

  private void next(Waiting following) {
    if (following.from() > loop.nanos()) {
      loop.at(following.from(), turn(following.task()));
    } else {
      loop.submit(turn(following.task()));
    }
  }
}
