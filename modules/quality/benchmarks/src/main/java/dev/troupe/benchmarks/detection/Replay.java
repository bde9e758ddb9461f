package dev.troupe.benchmarks.detection;

import dev.troupe.benchmarks.detection.History.Incarnation;
import dev.troupe.benchmarks.detection.Input.Heard;
import dev.troupe.benchmarks.detection.Input.Round;

/** Replays a node's events to a watcher, and runs its checks when they are due. */
record Replay(
    FaultSchedule schedule, Incarnation incarnation, Monitor monitor, Replay.Observer observer) {

  /** Observes everything that the watcher does. */
  interface Observer extends Monitor.Listener {

    /** Called when time advances, before the events at that time. */
    void reached(long now);

    /** Called before the watcher receives the heartbeat. */
    void heard(Heard beat);
  }

  static void run(
      FaultSchedule schedule, Incarnation incarnation, Contestant.Maker maker, Observer observer) {
    new Replay(schedule, incarnation, maker.monitor(incarnation, observer), observer).run();
  }

  private void run() {
    for (Input stimulus : incarnation.met()) {
      look(stimulus.at() + 1); // timers before messages
      observer.reached(stimulus.at());
      switch (stimulus) {
        case Heard beat -> {
          observer.heard(beat);
          monitor.heard(beat);
        }
        case Round round -> monitor.round(round);
      }
    }
    look(incarnation.span().until());
    observer.reached(incarnation.span().until());
  }

  /** Runs all checks due before this time. Their timer also waits for the end of a pause. */
  private void look(long before) {
    for (long at = lookAt(); at < before; at = lookAt()) {
      observer.reached(at);
      monitor.look(at);
    }
  }

  private long lookAt() {
    return schedule.awake(incarnation.node(), monitor.lookAt());
  }
}
