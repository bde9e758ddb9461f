package dev.troupe.reports.messages;

import dev.troupe.harness.recording.Recording;
import dev.troupe.harness.world.Message;
import dev.troupe.reports.messages.Flight.Fate;
import dev.troupe.simulation.chart.Axis;
import dev.troupe.simulation.chart.LaneChart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The arrows of a scene, reduced to a readable number.
 *
 * @param all in the order of sending
 * @param messages the number of messages that they represent
 */
public record Flights(List<Flight> all, int messages) {

  /** Similar arrows are merged if both their ends are within this many pixels. */
  private static final double SAME = 6;

  private static final int MAX_ARROWS = 48;

  /**
   * The minimum delay of a late message, in seconds. On an idle machine, loopback takes 1 % of
   * this.
   */
  private static final double LATE = 0.1;

  /** On a busy machine, a message is late only if it took this multiple of the median delay. */
  private static final double TIMES_THE_MEDIAN = 8;

  private static final double LATE_ANYWHERE = 1;

  /**
   * @param late the delay in seconds from which a message is late
   */
  public static Flights of(Recording recording, Scene scene, Axis axis, double late) {
    List<Flight> flights =
        recording.traffic().messages().stream()
            .flatMap(message -> flight(message, recording, axis, late).stream())
            .toList();
    List<Flight> few = flights;
    for (double same = SAME; same == SAME || few.size() > MAX_ARROWS && same < 200; same *= 2) {
      double distance = same;
      few = thinned(joined(flights, (one, next) -> samePlace(one, next, distance)), scene.focus());
    }
    return new Flights(
        few.stream().sorted(Comparator.comparingDouble(Flight::sent)).toList(), flights.size());
  }

  /** Returns the delay in seconds from which a message of this run is late. */
  public static double late(Recording recording) {
    long[] delays =
        recording.traffic().messages().stream()
            .filter(message -> message.receivedMicros().isPresent())
            .mapToLong(message -> message.receivedMicros().getAsLong() - message.sentMicros())
            .sorted()
            .toArray();
    double median = delays.length == 0 ? 0 : delays[(delays.length - 1) / 2] / 1e6;
    return Math.max(LATE, Math.min(LATE_ANYWHERE, TIMES_THE_MEDIAN * median));
  }

  private static Optional<Flight> flight(
      Message message, Recording recording, Axis axis, double late) {
    double sent = recording.secondsAtMicros(message.sentMicros());
    boolean lost = message.receivedMicros().isEmpty();
    double received = lost ? sent : recording.secondsAtMicros(message.receivedMicros().getAsLong());
    boolean drawn =
        recording.nodes().contains(message.from()) && recording.nodes().contains(message.to());
    if (!drawn || !axis.shows(sent) && !axis.shows(received)) {
      return Optional.empty();
    }
    double delay = received - sent;
    Fate fate = lost ? Fate.LOST : delay > late ? Fate.LATE : Fate.ARRIVED;
    return Optional.of(
        new Flight(
            message.from(),
            message.to(),
            message.kind(),
            axis.x(sent),
            axis.x(received),
            fate,
            delay,
            1));
  }

  /** Merges each arrow into the latest similar one that meets the condition. */
  private static List<Flight> joined(List<Flight> flights, BiPredicate<Flight, Flight> merges) {
    List<Flight> joined = new ArrayList<>();
    for (Flight next : flights) {
      int at = joined.size() - 1;
      while (at >= 0 && !(joined.get(at).like(next) && merges.test(joined.get(at), next))) {
        at--;
      }
      if (at >= 0) {
        joined.set(at, joined.get(at).and(next));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }

  /** A message sent before the scene is positioned by its arrival. */
  private static boolean samePlace(Flight one, Flight other, double same) {
    boolean bothBefore = one.sent() < LaneChart.LEFT && other.sent() < LaneChart.LEFT;
    boolean bothAfter = one.received() > LaneChart.RIGHT && other.received() > LaneChart.RIGHT;
    return (bothBefore || Math.abs(one.sent() - other.sent()) < same)
        && (bothAfter || Math.abs(one.received() - other.received()) < same);
  }

  /**
   * While there are too many arrows, merges those of the most frequent kind, usually heartbeats,
   * into its first. Keeps late and lost messages, and those between the nodes in focus.
   */
  private static List<Flight> thinned(List<Flight> flights, Set<String> focus) {
    List<Flight> left = new ArrayList<>(flights);
    while (left.size() > MAX_ARROWS) {
      Map<List<String>, Long> repeated = new LinkedHashMap<>();
      for (Flight flight : left) {
        if (flight.fate() == Fate.ARRIVED && !isInFocus(flight, focus)) {
          repeated.merge(way(flight), 1L, Long::sum);
        }
      }
      Optional<Map.Entry<List<String>, Long>> max =
          repeated.entrySet().stream().max(Map.Entry.comparingByValue());
      if (max.isEmpty() || max.get().getValue() == 1) {
        break;
      }
      List<String> way = max.get().getKey();
      left = joined(left, (first, next) -> next.fate() == Fate.ARRIVED && way(next).equals(way));
    }
    return left;
  }

  private static boolean isInFocus(Flight flight, Set<String> focus) {
    return focus.contains(flight.from()) && focus.contains(flight.to());
  }

  private static List<String> way(Flight flight) {
    return List.of(flight.from(), flight.to(), flight.kind());
  }
}
