package dev.troupe.reports.messages;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Assigns colours to message kinds. A request shares one with its replies, which are recognized by
 * name: {@code Book}, {@code Booked}, {@code BookingStale}.
 */
public final class Kinds {
  private static final int COLOURS = 5;

  private final Map<String, List<String>> families = new LinkedHashMap<>();
  private final List<String> order;

  public Kinds(List<Flight> flights) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    TreeSet<String> names = new TreeSet<>();
    flights.forEach(flight -> names.add(flight.kind()));
    for (String name : names) {
      families.computeIfAbsent(root(name), any -> new ArrayList<>()).add(name);
    }
    flights.forEach(flight -> counts.merge(root(flight.kind()), 1, Integer::sum));
    order =
        families.keySet().stream()
            .sorted(Comparator.<String>comparingInt(counts::get).reversed())
            .toList();
  }

  /** In alphabetical order, the shortest name of a family comes first. */
  private String root(String kind) {
    return families.keySet().stream().filter(kind::startsWith).findFirst().orElse(kind);
  }

  /** Returns the CSS class that colours a message. */
  String style(String kind) {
    int place = order.indexOf(root(kind));
    return place < COLOURS ? "k" + place : "k-other";
  }

  /** Returns the message kinds of each CSS class, the most frequent first. */
  public Map<String, String> legend() {
    Map<String, String> legend = new LinkedHashMap<>();
    for (String root : order) {
      legend.merge(style(root), String.join(", ", families.get(root)), (a, b) -> a + ", " + b);
    }
    return legend;
  }
}
