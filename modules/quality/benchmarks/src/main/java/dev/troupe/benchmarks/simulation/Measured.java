package dev.troupe.benchmarks.simulation;

import dev.troupe.benchmarks.results.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Named results, each with one or more samples. */
record Measured(Map<String, List<Double>> figures) {

  static final String MESSAGES = "messages";
  static final String CROSSING = "crossing";
  static final String VIRTUAL = "virtual";
  static final String START = "start";
  static final String MEMORY = "memory";

  Measured() {
    this(new LinkedHashMap<>());
  }

  void add(String name, double value) {
    figures.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
  }

  Samples samples(String name) {
    return new Samples(figures.getOrDefault(name, List.of()));
  }

  /** Returns a cell of the table, which is empty without samples. */
  String format(String name, String pattern) {
    return figures.containsKey(name) ? samples(name).format(pattern) : "";
  }
}
