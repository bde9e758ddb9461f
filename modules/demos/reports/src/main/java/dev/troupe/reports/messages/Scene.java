package dev.troupe.reports.messages;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.world.Message;
import dev.troupe.reports.lanes.Timeline;
import dev.troupe.reports.lanes.Timeline.Mark;
import dev.troupe.reports.lanes.Timeline.Write;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.LaneChart;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The decisive interval of a run, short enough to show single messages. Times are seconds since the
 * start of the recording.
 *
 * @param anchor the time of the decisive event
 * @param before the length of the interval before the anchor
 * @param after its length after the anchor
 * @param why explains the choice to the reader
 * @param focus the two nodes whose messages matter; empty if all do
 */
public record Scene(double anchor, double before, double after, String why, Set<String> focus) {

  /** A stale write more than this many seconds after the first belongs to another incident. */
  private static final double ONE_ACCIDENT = 1.0;

  /** A stale write is attributed to a pause that ended at most this many seconds earlier. */
  private static final double JUST_WOKEN = 1.0;

  private static final double LEAST = 0.02;

  /** The seconds shown before a failure detector's verdict. */
  private static final double SILENCE = 4;

  /** The maximum number of messages between the nodes in focus that keeps a chart readable. */
  private static final int MAX_IN_FOCUS = 24;

  /**
   * Chooses the first stale write; else the first election after the first fault; else the time
   * before a peer is first marked as failed; else the first fault or the start.
   */
  public static Scene of(Recording recording, Timeline timeline) {
    if (!timeline.late().isEmpty()) {
      return stale(recording, timeline);
    }
    OptionalDouble fault =
        recording.faults().stream().mapToDouble(f -> recording.seconds(f.startNanos())).min();
    Optional<Mark> elected =
        marks(timeline, "leader-elected", fault.orElse(0), recording.seconds()).findFirst();
    if (elected.isPresent()) {
      return election(timeline, elected.get(), fault);
    }
    Optional<Mark> failed =
        marks(timeline, "level-changed", 0, Double.MAX_VALUE)
            .filter(mark -> mark.event().text("to").equals("FAILED"))
            .findFirst();
    if (failed.isPresent()) {
      return verdict(failed.get());
    }
    return fault.isPresent()
        ? new Scene(
            fault.getAsDouble(),
            0.05,
            0.15,
            "The first fault; no leader was elected after it.",
            Set.of())
        : new Scene(
            0,
            0,
            Math.min(0.2, recording.seconds()),
            "The start of the run; no fault was injected.",
            Set.of());
  }

  public Axis axis(double widestBefore, double widestAfter) {
    return LaneChart.axis(anchor - widestBefore, anchor + widestAfter);
  }

  private static Scene stale(Recording recording, Timeline timeline) {
    Write first = timeline.late().getFirst();
    Optional<Mark> woke =
        last(timeline, "resumed", first.by(), first.at() - JUST_WOKEN, first.at());
    OptionalDouble sent = lastSent(recording, first);
    double begin = woke.map(Mark::at).orElse(Math.min(sent.orElse(first.at()), first.at() - LEAST));
    double end =
        timeline.late().stream()
            .filter(write -> write.by().equals(first.by()))
            .mapToDouble(Write::at)
            .filter(at -> at - first.at() <= ONE_ACCIDENT)
            .max()
            .orElse(first.at());
    var focus = new LinkedHashSet<>(List.of(first.by(), first.node()));
    end = Math.min(end, readableUntil(recording, focus, begin));
    double span = Math.max(end - begin, LEAST);
    return new Scene(
        first.at(),
        first.at()
            - begin
            + 0.16 * span, // Leave space for the labels of messages that were delayed until then.
        Math.max(end - first.at(), LEAST) + 0.04 * span,
        "%sthe first write of a stale leader, %s of generation %d, at %s s, and its result."
            .formatted(
                woke.map(mark -> first.by() + " wakes up at " + timestamp(mark.at()) + " s; then ")
                    .orElse("Around "),
                first.by(),
                first.generation(),
                timestamp(first.at())),
        focus);
  }

  /** Returns the time until which the messages between the two nodes can be drawn individually. */
  private static double readableUntil(Recording recording, Set<String> focus, double begin) {
    return between(recording, focus)
        .mapToDouble(message -> recording.secondsAtMicros(message.sentMicros()))
        .filter(at -> at >= begin)
        .sorted()
        .skip(MAX_IN_FOCUS)
        .findFirst()
        .orElse(Double.MAX_VALUE);
  }

  private static OptionalDouble lastSent(Recording recording, Write write) {
    return recording.traffic().messages().stream()
        .filter(m -> m.from().equals(write.by()) && m.to().equals(write.node()))
        .mapToDouble(message -> recording.secondsAtMicros(message.sentMicros()))
        .filter(at -> at <= write.at())
        .max();
  }

  private static Stream<Message> between(Recording recording, Set<String> two) {
    return recording.traffic().messages().stream()
        .filter(m -> two.contains(m.from()) && two.contains(m.to()));
  }

  private static Scene election(Timeline timeline, Mark elected, OptionalDouble fault) {
    TraceEvent event = elected.event();
    double asked =
        last(timeline, "candidate", event.node(), elected.at() - 1, elected.at())
            .map(Mark::at)
            .orElse(elected.at());
    double margin = Math.max(LEAST, elected.at() - asked);
    return new Scene(
        elected.at(),
        elected.at() - asked + margin,
        margin,
        "The election of %s in generation %d at %s s%s."
            .formatted(
                event.node(),
                event.number("generation"),
                timestamp(elected.at()),
                fault.isPresent()
                    ? ", the first after a fault (at " + timestamp(fault.getAsDouble()) + " s)"
                    : ""),
        Set.of());
  }

  /** Shows the last messages between the two nodes before the verdict, with a margin. */
  private static Scene verdict(Mark failed) {
    String observer = failed.event().node();
    String peer = failed.event().text("peer");
    return new Scene(
        failed.at(),
        SILENCE,
        SILENCE / 8,
        "Before %s marks %s as failed, at %s s: the messages between these two nodes."
            .formatted(observer, peer, timestamp(failed.at())),
        Set.of(observer, peer));
  }

  private static String timestamp(double at) {
    return String.format(Locale.ROOT, "%.3f", at);
  }

  private static Stream<Mark> marks(Timeline timeline, String what, double from, double to) {
    return timeline.marks().stream()
        .filter(mark -> mark.event().what().equals(what) && mark.at() >= from && mark.at() <= to);
  }

  private static Optional<Mark> last(
      Timeline timeline, String what, String node, double from, double to) {
    return marks(timeline, what, from, to)
        .filter(mark -> mark.event().node().equals(node))
        .reduce((earlier, later) -> later);
  }
}
