package dev.troupe.scenarios.diagrams;

import dev.troupe.harness.recording.Recording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Converts the faults, client calls, trace events and messages of a run to lines of text. */
final class RunLog {

  record Line(double seconds, String text) {}

  private RunLog() {}

  /** Returns the lines in order of time. */
  static List<Line> of(Recording run) {
    var lines = new ArrayList<Line>();
    for (var fault : run.faults()) {
      String text = "%s %s %s".formatted(fault.kind(), fault.from(), fault.to());
      lines.add(new Line(run.seconds(fault.startNanos()), "fault " + text));
      lines.add(new Line(run.seconds(fault.endNanos()), "healed " + text));
    }
    for (var call : run.history().operations()) {
      String text =
          "%s %s %s %s"
              .formatted(call.type().label(), call.function(), call.process(), call.value());
      lines.add(new Line(run.seconds(call.timeNanos()), text.replace("\"", "")));
    }
    // At equal times, an arrival precedes the events and messages that it causes.
    for (var message : run.traffic().messages()) {
      String text = String.join(" ", "received", message.kind(), message.from(), message.to());
      message.receivedMicros().ifPresent(at -> lines.add(new Line(run.secondsAtMicros(at), text)));
    }
    for (var event : run.events()) {
      String text =
          "event %s %s %s".formatted(event.what(), event.node(), new TreeMap<>(event.details()));
      lines.add(new Line(run.seconds(event), text));
    }
    for (var message : run.traffic().messages()) {
      String fate = message.receivedMicros().isPresent() ? "sent" : "lost";
      String text = String.join(" ", fate, message.kind(), message.from(), message.to());
      lines.add(new Line(run.secondsAtMicros(message.sentMicros()), text));
    }
    lines.sort(Comparator.comparingDouble(Line::seconds));
    return lines;
  }
}
