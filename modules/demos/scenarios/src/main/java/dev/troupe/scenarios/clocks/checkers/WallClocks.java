package dev.troupe.scenarios.clocks.checkers;

import dev.troupe.checkers.form.Fields;
import dev.troupe.checkers.history.History;
import java.util.List;
import java.util.stream.Stream;

/** The nodes' wall clocks, from the injected jumps, in microseconds since the workload started. */
record WallClocks(List<Fields> jumps) {

  static WallClocks of(History history) {
    return new WallClocks(history.calls("clock-jumped").stream().map(Fields::argument).toList());
  }

  /** Returns what the clock of the event's node showed just before the event. */
  long at(Fields event) {
    return event.number("at") + 1000 * jumpsBefore(event).mapToLong(it -> it.number("by-ms")).sum();
  }

  /**
   * Returns the latest time that it had shown until then. A hybrid clock never falls below that.
   */
  long highestUntil(Fields event) {
    return jumpsBefore(event).mapToLong(this::at).reduce(at(event), Math::max);
  }

  private Stream<Fields> jumpsBefore(Fields event) {
    return jumps.stream()
        .filter(it -> it.text("node").equals(event.text("node")) && it.index() < event.index());
  }
}
