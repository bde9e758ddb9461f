package dev.troupe.cli.up;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.reports.events.NotableEvents;
import dev.troupe.reports.events.Sentences;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Prints the few events that matter most to a user who is typing commands. */
final class EventPrinter implements Consumer<TraceEvent> {

  private static final Set<String> PRINTED =
      Set.of(
          "leader-elected",
          "stepped-down",
          "crashed",
          "restarted",
          "paused",
          "resumed",
          "member-failed",
          "member-rejoined",
          "hints-stored",
          "hints-replayed",
          "sagas-recovered",
          "application-failed");

  private final NotableEvents notable;
  private final PrintWriter out;
  private final Set<String> staleWriters = new HashSet<>();

  EventPrinter(NotableEvents notable, PrintWriter out) {
    this.notable = notable;
    this.out = out;
  }

  @Override
  public void accept(TraceEvent event) {
    if (isFirstStaleWrite(event)) {
      print(event);
    } else {
      notable.select(event).filter(it -> PRINTED.contains(it.what())).ifPresent(this::print);
    }
  }

  /** A zombie leader sends dozens of writes, so only the first rejection is reported. */
  private boolean isFirstStaleWrite(TraceEvent event) {
    return event.what().equals("write-refused")
        && staleWriters.add(event.text("by") + " " + event.number("token"));
  }

  private void print(TraceEvent event) {
    out.println(Sentences.of(event));
    out.flush();
  }
}
