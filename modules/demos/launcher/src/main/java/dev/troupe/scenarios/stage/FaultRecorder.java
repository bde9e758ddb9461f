package dev.troupe.scenarios.stage;

import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.history.HistoryRecorder;
import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Records injected faults in the history, as the ground truth for checkers. Each is a {@code fault}
 * call of process 0, with the microseconds since the workload started.
 */
public final class FaultRecorder {

  private static final int PROCESS = 0;

  private final World world;
  private final HistoryRecorder history;
  private final Lives lives;
  private final Duration slack;
  private final List<Consumer<TraceEvent>> listeners = new ArrayList<>();
  private final Set<String> down = new TreeSet<>();
  private long beginMicros = Long.MAX_VALUE;
  private int nextProcess = PROCESS + 1;

  /**
   * The trace events that mark the restart of a node.
   *
   * @param started from this event on, its events belong to the new incarnation
   * @param ready from this event on, it is reachable
   */
  public record Lives(String started, String ready) {

    /** A simulated node runs as soon as it is started; a real one has to find its cluster first. */
    public static Lives of(Scene scene) {
      return switch (scene.access()) {
        case Scene.Access.Http http -> new Lives("node-started", "node-ready");
        case Scene.Access.Direct direct -> new Lives("restarted", "restarted");
      };
    }
  }

  /**
   * @param slack the extra delay that checkers should tolerate because the machine is shared
   */
  public FaultRecorder(World world, HistoryRecorder history, Lives lives, Duration slack) {
    this.world = world;
    this.history = history;
    this.lives = lives;
    this.slack = slack;
  }

  /** Reserves process numbers after its own, and returns the first. */
  int reserveProcesses(int count) {
    nextProcess += count;
    return nextProcess - count;
  }

  /** Passes all trace events to the listener, from {@link #begin} on. */
  public void listen(Consumer<TraceEvent> listener) {
    listeners.add(listener);
  }

  /** Starts recording. All nodes must be running. */
  public void begin() {
    beginMicros = world.traceMicros();
    if (!slack.isZero()) {
      note(PROCESS, "machine", object().put("slack-ms", slack.toMillis()));
    }
    world.onTrace(this::hear);
  }

  private void hear(TraceEvent event) {
    if (event.atMicros() >= beginMicros) {
      see(event);
      listeners.forEach(listener -> listener.accept(event));
    }
  }

  /** Returns whether the node has crashed or exited and is not ready again. */
  public boolean isDown(String node) {
    return down.contains(node);
  }

  /** Records the event if it is a fault. */
  private void see(TraceEvent event) {
    switch (event.what()) {
      case "crashed", "node-exited", "node-restarted" -> {
        down.add(event.node());
        fault(event, "crashed");
      }
      case "paused", "resumed", "asked-to-leave" -> fault(event, event.what());
      case "link" -> link(event);
      default -> live(event);
    }
  }

  private void live(TraceEvent event) {
    if (down.contains(event.node()) && event.what().equals(lives.started())) {
      fault(event, "started");
    }
    if (event.what().equals(lives.ready()) && down.remove(event.node())) {
      fault(event, "up");
    }
  }

  private void link(TraceEvent event) {
    String rule = event.text("rule");
    var link = about(event).put("what", "link").put("to", event.text("to")).put("rule", rule);
    if (rule.equals("slow")) {
      link.put("latency-ms", event.number("latency-ms"));
      link.put("jitter-ms", event.number("jitter-ms"));
    }
    note(PROCESS, "fault", link);
  }

  private void fault(TraceEvent event, String what) {
    note(PROCESS, "fault", about(event).put("what", what));
  }

  /** Returns the event's time and node as JSON, to which the caller can add fields. */
  public ObjectNode about(TraceEvent event) {
    return object().put("at", event.atMicros() - beginMicros).put("node", event.node());
  }

  /** Returns the microseconds since {@link #begin}. */
  public long now() {
    return world.traceMicros() - beginMicros;
  }

  /** Records an event as a call that succeeds immediately. */
  public void note(int process, String function, ObjectNode what) {
    history.invoke(process, function, what);
    history.ok(process);
  }
}
