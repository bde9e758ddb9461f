package dev.troupe.simulation.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** The failures of a sweep, grouped by their messages with numbers ignored. */
@API(status = API.Status.INTERNAL)
public final class SweepResults {

  private static final int LONGEST = 300;

  private record Kind(String what, long firstSeed, Throwable first, int seeds) {}

  private final Map<String, Kind> kinds = new LinkedHashMap<>();
  private final List<Throwable> laterExplanations = new ArrayList<>();
  private int seeds;
  private int failed;

  public void passed() {
    seeds++;
  }

  /**
   * @param explained the failure with its explanation, or the same object if it has none
   */
  public void failed(long seed, String what, Throwable failure, Throwable explained) {
    if (explained != failure && failed > 0) {
      laterExplanations.add(explained);
    }
    seeds++;
    failed++;

    kinds.merge(
        what.replaceAll("\\d+(\\.\\d+)?", "#"),
        new Kind(what, seed, explained, 1),
        (known, other) -> new Kind(known.what, known.firstSeed, known.first, known.seeds + 1));
  }

  /** Returns the reason of a failure as one short line. */
  public static String summary(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    return line.length() > LONGEST ? line.substring(0, LONGEST) + "..." : line;
  }

  /** Throws a summary if any seed failed, with the first failure as its cause. */
  public void check() {
    if (failed > 0) {
      var summary = new AssertionError(toString(), kinds.values().iterator().next().first);
      laterExplanations.forEach(summary::addSuppressed);
      throw summary;
    }
  }

  /** Returns a line such as {@code 997 of 1000 seeds passed}, and one line per kind of failure. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("%d of %d seeds held".formatted(seeds - failed, seeds));
    kinds.forEach(
        (key, kind) ->
            text.append(
                "%n%d failed, seed %d first: %s".formatted(kind.seeds, kind.firstSeed, kind.what)));
    return text.toString();
  }
}
