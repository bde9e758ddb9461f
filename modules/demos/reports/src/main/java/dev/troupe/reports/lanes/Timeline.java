package dev.troupe.reports.lanes;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.reports.events.NotableEvents;
import dev.troupe.reports.events.Sentences;
import dev.troupe.simulation.chart.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The leadership and writes in a trace. Times are seconds since the start of the recording.
 *
 * @param tenures the intervals in which nodes considered themselves leader
 * @param writes the writes that reached a fence
 * @param marks the events that get a symbol, in order
 * @param resources the targets of writes: nodes, or replicated state machines
 */
public record Timeline(
    List<Tenure> tenures, List<Write> writes, List<Mark> marks, Set<String> resources) {

  /** An interval in which a node considered itself leader of this generation. */
  public record Tenure(String node, long generation, double start, double end) {}

  /** The outcome of a write. */
  public enum Fate {
    /** Accepted, and from the newest generation that the resource had seen. */
    CURRENT,
    /** Accepted although the resource had seen a newer generation. */
    STALE,
    /** Rejected. */
    REFUSED
  }

  /**
   * @param resource the target of the write
   * @param node the node that applied it first
   */
  public record Write(
      double at, String resource, String node, long generation, String by, String what, Fate fate) {
    public boolean late() {
      return fate != Fate.CURRENT;
    }
  }

  public record Mark(double at, TraceEvent event) {

    /** Formats the event: {@code 8.08 s: node-1 is paused.} */
    public String text() {
      return "%s s: %s".formatted(Texts.number(at), Sentences.of(event));
    }
  }

  public static Timeline of(Recording recording) {
    Reader reader = new Reader(recording);
    recording.events().stream()
        .sorted(Comparator.comparingLong(TraceEvent::atMicros))
        .forEach(reader::read);
    return reader.timeline();
  }

  /** Returns the target of a write: a state machine, or else the node itself. */
  static String resource(TraceEvent event) {
    String machine = event.text("machine");
    return machine.isEmpty() ? event.node() : machine;
  }

  public long count(Fate fate) {
    return writes.stream().filter(write -> write.fate() == fate).count();
  }

  public List<Write> late() {
    return writes.stream().filter(Write::late).toList();
  }

  /** Builds the timeline in one pass over the trace, in time order. */
  private static final class Reader {
    private final Recording recording;
    private final NotableEvents notable;
    private final Map<String, Tenure> open = new LinkedHashMap<>();
    private final List<Tenure> tenures = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private final Set<String> resources = new LinkedHashSet<>();

    Reader(Recording recording) {
      this.recording = recording;
      this.notable = new NotableEvents(recording.marks(), recording.group().orElse(""));
    }

    void read(TraceEvent event) {
      if (notable.isRoutineOfAnotherGroup(event)) {
        return;
      }
      double at = recording.seconds(event);
      switch (event.what()) {
        case "leader-elected" -> {
          end(event.node(), at);
          open.put(
              event.node(),
              new Tenure(event.node(), event.number("generation"), at, recording.seconds()));
        }
        case "stepped-down", "crashed", "node-started", "node-restarted" -> end(event.node(), at);
        case "token-raised" -> resources.add(resource(event));
        case "write-accepted" -> {
          boolean stale = event.number("token") < event.number("highest");
          write(event, at, stale ? Fate.STALE : Fate.CURRENT);
        }
        case "write-refused" -> write(event, at, Fate.REFUSED);
        default -> {
          // Other events may get a symbol below.
        }
      }
      notable.select(event).ifPresent(it -> marks.add(new Mark(at, it)));
    }

    private void write(TraceEvent event, double at, Fate fate) {
      resources.add(resource(event));
      writes.add(
          new Write(
              at,
              resource(event),
              event.node(),
              event.number("token"),
              event.text("by"),
              event.text(recording.marks().written()),
              fate));
    }

    private void end(String node, double at) {
      Tenure tenure = open.remove(node);
      if (tenure != null) {
        tenures.add(new Tenure(node, tenure.generation(), tenure.start(), at));
      }
    }

    public Timeline timeline() {
      tenures.addAll(open.values());
      tenures.sort(Comparator.comparingDouble(Tenure::start));
      return new Timeline(List.copyOf(tenures), List.copyOf(writes), List.copyOf(marks), resources);
    }
  }
}
