package dev.troupe.simulation.explain;

import dev.troupe.simulation.explain.Entry.Kind;
import dev.troupe.simulation.explain.Entry.Position;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.StepObserver;
import dev.troupe.simulation.kernel.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Records what the application does in a run, and why. Each task inherits the current cause from
 * the step that created it, so a cause passes through the steps of libraries, which add no entries.
 */
@API(status = API.Status.INTERNAL)
public final class Recorder implements StepObserver {

  private static final int MAX_ENTRIES = 200_000;

  private final Loop loop;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private final ClusterHistory cluster = new ClusterHistory();
  private final List<Entry> ofLastStep = new ArrayList<>();
  private long lastStepBegan;
  private long positions;
  private Entry cause;
  private Actor actor;

  /** The body of a task, with its cause. */
  private record Caused(Recorder recorder, Entry cause, Runnable body) implements Runnable {
    @Override
    public void run() {
      recorder.run(cause, body);
    }
  }

  public Recorder(Loop loop) {
    this.loop = loop;
  }

  @Override
  public Task withCause(Task task) {
    return task.body() instanceof Caused
        ? task
        : new Task(task.host(), task.kind(), task.subject(), new Caused(this, cause, task.body()));
  }

  private void run(Entry inherited, Runnable body) {
    Entry outerCause = cause;
    Actor outerActor = actor;
    ofLastStep.clear();
    lastStepBegan = loop.stepBegan();
    actor = null;
    cause = inherited;
    try {
      body.run();
    } finally {
      if (ofLastStep.isEmpty() && cause != null) {
        ofLastStep.add(cause);
      }
      cause = outerCause;
      actor = outerActor;
    }
  }

  /** Returns the cause of the current step, or {@code null}. */
  public Entry cause() {
    return cause;
  }

  /** Sets the cause of the rest of the current step. */
  public void causedBy(Entry entry) {
    cause = entry;
  }

  /** Sets the actor of the application whose step this is. */
  public void actingAs(Actor acting) {
    actor = acting;
  }

  /** Records an action of the current step's actor. */
  public Entry add(Kind kind, Description what) {
    return add(kind, actor, cause, what);
  }

  /** Records an action. The actor and the cause can be {@code null}. */
  public Entry add(Kind kind, Actor acting, Entry reason, Description what) {
    var entry = new Entry(position(), kind, acting, reason, what);
    if (entries.size() == MAX_ENTRIES) {
      entries.removeFirst();
    }
    entries.add(entry);
    ofLastStep.add(entry);
    return entry;
  }

  /**
   * Records an event of the cluster. Those that differ only in their subjects or objects, and are
   * close in time, become one entry.
   *
   * @param template a text in which {@code {1}} stands for the subjects, and {@code {2}} for the
   *     objects
   */
  public void clusterEvent(String template, String subject, String object) {
    cluster.add(position(), Kind.CLUSTER, template, subject, object);
  }

  /** Records that a node's process has exited on its own. */
  public void exited(String node, String reason) {
    abandon(node);
    cluster.nodeChanged(position(), node, "ended", node + " exits: " + reason);
  }

  /** Records the version with which a node is starting. */
  public void startsRelease(String node, String version) {
    cluster.startsRelease(node, version);
  }

  /** Records the start of a fault that a nemesis chose. */
  public void fault(String text) {
    cluster.add(position(), Kind.FAULT, text, "", "");
  }

  @Override
  public void noted(String kind, String what, CharSequence subject) {
    switch (kind) {
      case "fault" -> {
        if (what.equals("start")) {
          cause = null; // or else all timers of the new incarnation would inherit it
        } else if (what.equals("crash") || what.equals("kill")) {
          abandon(subject.toString());
        }
        cluster.nodeFault(position(), what, subject.toString());
      }
      case "link" -> cluster.linkFault(position(), what, subject.toString());
      case "event" -> add(Kind.REPORT, Description.plain("reports " + what + " " + subject));
      default -> {
        // Single messages and disk operations are too low a level.
      }
    }
  }

  /** Older entries count as lost anyway. */
  private void abandon(String node) {
    entries.reversed().stream()
        .takeWhile(entry -> loop.nanos() - entry.at.nanos() < Entry.LATE_NANOS)
        .forEach(entry -> entry.abandonIfOn(node));
  }

  private Position position() {
    String node = loop.host() == null ? "world" : loop.host().name();
    return new Position(positions++, loop.nanos(), loop.steps(), node);
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  ClusterHistory cluster() {
    return cluster;
  }

  /** Returns what the latest step did, or else its cause. Empty if time has passed since then. */
  List<Entry> ofLastStep() {
    return lastStepBegan == loop.stepBegan() ? List.copyOf(ofLastStep) : List.of();
  }

  long end() {
    return loop.nanos();
  }
}
