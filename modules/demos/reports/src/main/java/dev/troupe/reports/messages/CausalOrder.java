package dev.troupe.reports.messages;

import dev.troupe.core.trace.TraceEvent;
import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.world.Message;
import dev.troupe.harness.world.Traffic;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.LaneChart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Reorders part of a recording by Lamport clock. Each event and message is to the right of its
 * causes, whatever the real time between them. One tick is one second of the new recording. Faults
 * are omitted, because they are intervals.
 */
public final class CausalOrder {

  private static final long STEP = 1_000_000;

  /** The time of everything that precedes the selected part. */
  private static final long BEFORE = -STEP;

  private static final Set<String> WRITES = Set.of("write-accepted", "write-refused");

  /** The maximum number of events, sends and receipts that keeps a chart readable. */
  private static final int MAX_EVENTS = 72;

  /** How many of those may precede the time of interest. */
  private static final int MAX_BEFORE = 24;

  /**
   * An event, send or receipt at one node.
   *
   * @param heard the Lamport time of the send, for a receipt
   * @param take receives the assigned time
   */
  private record Happening(
      long atMicros, boolean received, String node, LongSupplier heard, LongConsumer take) {}

  private final Recording recording;
  private final Axis shown;
  private final List<Happening> happenings = new ArrayList<>();
  private final List<TraceEvent> events = new ArrayList<>();
  private final Map<Integer, Long> sent = new TreeMap<>();
  private final Map<Integer, Long> received = new TreeMap<>();

  private CausalOrder(Recording recording, Axis shown) {
    this.recording = recording;
    this.shown = shown;
  }

  /**
   * Selects what this axis shows, or as much of it as fits around {@code time}.
   *
   * @param time in seconds
   */
  public static Recording of(Recording recording, Axis shown, double time) {
    return new CausalOrder(recording, shown).around(time);
  }

  /** Returns an axis that covers the result of {@link #of}. */
  public static Axis axis(Recording ordered) {
    return new Axis(0, ordered.seconds(), LaneChart.LEFT, LaneChart.RIGHT, "");
  }

  private Recording around(double time) {
    recording.events().stream()
        .sorted(Comparator.comparingLong(TraceEvent::atMicros))
        .forEach(this::read);
    List<Message> messages = recording.traffic().messages();
    for (int i = 0; i < messages.size(); i++) {
      read(i, messages.get(i));
    }
    happenings.sort(
        Comparator.comparingLong(Happening::atMicros).thenComparing(Happening::received));
    long end = date(time) + STEP;
    var moved = new ArrayList<Message>();
    for (int i = 0; i < messages.size(); i++) {
      if (sent.containsKey(i) || received.containsKey(i)) {
        moved.add(moved(messages.get(i), sent.get(i), received.get(i), end));
      }
    }
    return new Recording(
        recording.title(),
        recording.nodes(),
        recording.group(),
        recording.marks(),
        Duration.ofSeconds(end / STEP),
        0,
        0,
        events,
        recording.history(),
        List.of(),
        new Traffic(moved, recording.traffic().leftOut()),
        recording.files());
  }

  private void read(TraceEvent event) {
    double at = recording.seconds(event);
    if (at < shown.from()) {
      events.add(moved(event, BEFORE));
    } else if (at <= shown.to() && isDrawn(event.what())) {
      happen(event.atMicros(), false, event.node(), () -> 0, t -> events.add(moved(event, t)));
    }
  }

  private boolean isDrawn(String what) {
    return WRITES.contains(what) || !recording.marks().unlisted().contains(what);
  }

  private void read(int number, Message message) {
    happen(message.sentMicros(), false, message.from(), () -> 0, t -> sent.put(number, t));
    message
        .receivedMicros()
        .ifPresent(
            at ->
                happen(
                    at,
                    true,
                    message.to(),
                    () -> sent.getOrDefault(number, 0L),
                    t -> received.put(number, t)));
  }

  private void happen(
      long micros, boolean received, String node, LongSupplier heard, LongConsumer take) {
    if (shown.shows(recording.secondsAtMicros(micros))) {
      happenings.add(new Happening(micros, received, node, heard, take));
    }
  }

  /**
   * Assigns the Lamport times.
   *
   * @return the highest one
   */
  private long date(double time) {
    int before =
        (int)
            happenings.stream()
                .filter(it -> recording.secondsAtMicros(it.atMicros()) < time)
                .count();
    int first = Math.max(0, Math.min(before - MAX_BEFORE, happenings.size() - MAX_EVENTS));
    happenings.subList(0, first).forEach(it -> it.take().accept(BEFORE));
    var clocks = new TreeMap<String, Long>();
    happenings.stream()
        .skip(first)
        .limit(MAX_EVENTS)
        .forEach(
            it -> {
              long heard = it.heard().getAsLong();
              it.take()
                  .accept(clocks.merge(it.node(), Math.max(0, heard) + STEP, CausalOrder::next));
            });
    return clocks.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /**
   * Lamport's rule: later than the node's previous event, and than the send of a received message.
   */
  private static long next(long own, long afterHeard) {
    return Math.max(own + STEP, afterHeard);
  }

  private static TraceEvent moved(TraceEvent event, long at) {
    return new TraceEvent(at, event.node(), event.what(), event.details());
  }

  private static Message moved(Message message, Long sent, Long received, long end) {
    OptionalLong arrival =
        message.receivedMicros().isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(received == null ? end : received);
    return new Message(
        message.from(), message.to(), message.kind(), sent == null ? BEFORE : sent, arrival);
  }
}
