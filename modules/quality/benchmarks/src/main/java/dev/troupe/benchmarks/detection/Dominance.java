package dev.troupe.benchmarks.detection;

import static dev.troupe.benchmarks.results.Results.format;

import dev.troupe.benchmarks.detection.Comparison.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Summarizes in sentences which configurations beat which. */
final class Dominance {

  /** Detectors that differ only in their thresholds. */
  private record Side(String name, List<Row> rows) {

    long dominatedBy(Side other, Ranking order) {
      return rows.stream().filter(row -> other.dominates(row, order)).count();
    }

    boolean dominates(Row row, Ranking order) {
      return rows.stream().anyMatch(own -> order.dominates(own.outcome(), row.outcome()));
    }

    /** Describes the fastest configuration with at most this many false failures. */
    String fastest(int maxFalse) {
      return rows.stream()
          .filter(row -> row.outcome().wrongFailures() <= maxFalse)
          .min(
              Comparator.comparingDouble((Row row) -> row.outcome().failed().median())
                  .thenComparingDouble(row -> row.outcome().failed().p99()))
          .map(Dominance::named)
          .orElse("none");
    }
  }

  private final Side ours;
  private final List<Side> rivals;
  private final Row shipped;

  Dominance(List<Row> rows) {
    this.ours = side("Troupe", rows, Family::isOurs);
    this.rivals =
        List.of(
            side("the fixed timeout", rows, family -> family == Family.TIMEOUT),
            side(
                "Pekko's detector",
                rows,
                family -> family == Family.PEKKO || family == Family.PEKKO_PHI));
    this.shipped =
        rows.stream().filter(row -> row.contestant().shipped()).findFirst().orElseThrow();
  }

  private static Side side(String name, List<Row> rows, Predicate<Family> fit) {
    return new Side(
        name, rows.stream().filter(row -> fit.test(row.contestant().family())).toList());
  }

  String told() {
    String faultless =
        "Fastest Troupe configuration with no false failures: " + ours.fastest(0) + ".";
    var text = new StringBuilder();
    text.append(shipped()).append(' ').append(faultless).append('\n');
    for (Side rival : rivals) {
      text.append("\n- ").append(against(rival));
    }
    return text.append('\n').toString();
  }

  private String shipped() {
    Outcome here = shipped.outcome();
    var text =
        new StringBuilder(
            format(
                "With the default settings: %s false failures per node-hour, failed after %s.",
                rate(here), times(here)));
    for (Side rival : rivals) {
      text.append(
          format(
              " Fastest configuration of %s with no more false failures: %s.",
              rival.name(), rival.fastest(here.wrongFailures())));
    }
    return text.toString();
  }

  private String against(Side rival) {
    var counts = new ArrayList<String>();
    for (Ranking order : Ranking.values()) {
      counts.add(
          format(
              "%s, Troupe beats %d of its configurations and it beats %d of Troupe's",
              order, rival.dominatedBy(ours, order), ours.dominatedBy(rival, order)));
    }
    return format(
        "Against %s (%d configurations; Troupe has %d): %s. Configurations that Troupe does not beat on all three measures: %s.",
        rival.name(),
        rival.rows().size(),
        ours.rows().size(),
        String.join("; ", counts),
        held(rival));
  }

  private String held(Side rival) {
    String held =
        rival.rows().stream()
            .filter(row -> !ours.dominates(row, Ranking.BY_BOTH))
            .map(row -> row.contestant().threshold())
            .collect(Collectors.joining("; "));
    return held.isEmpty() ? "none" : held;
  }

  private static String named(Row row) {
    return format(
        "%s %s (%s false, %s)",
        row.contestant().family(),
        row.contestant().threshold(),
        rate(row.outcome()),
        times(row.outcome()));
  }

  private static String rate(Outcome outcome) {
    return DetectionTable.rate(outcome.wrongFailures(), outcome);
  }

  private static String times(Outcome outcome) {
    return format(
        "median %s, p99 %s",
        DetectionTable.seconds(outcome.failed().median()),
        DetectionTable.seconds(outcome.failed().p99()));
  }
}
