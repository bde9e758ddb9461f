package dev.troupe.benchmarks.simulation;

import dev.troupe.benchmarks.results.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Named results, each with one or more samples, encoded as lines of text. */
final class Measured {

  static final String MESSAGES = "messages";
  static final String CROSSING = "crossing";
  static final String VIRTUAL = "virtual";
  static final String START = "start";
  static final String MEMORY = "memory";

  private static final String MARK = "measured ";

  private final Map<String, List<Double>> figures = new LinkedHashMap<>();

  void add(String name, double value) {
    figures.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
  }

  boolean has(String name) {
    return figures.containsKey(name);
  }

  Samples samples(String name) {
    List<Double> values = figures.get(name);
    if (values == null) {
      throw new IllegalArgumentException(
          name + " was not measured; the measurements are " + figures.keySet());
    }
    return new Samples(values);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    figures.forEach(
        (name, values) -> values.forEach(value -> lines.add(MARK + name + " " + value)));
    return lines;
  }

  static Measured parse(List<String> lines) {
    Measured measured = new Measured();
    for (String line : lines) {
      if (line.startsWith(MARK)) {
        String[] words = line.split(" ");
        measured.add(words[1], Double.parseDouble(words[2]));
      }
    }
    return measured;
  }
}
