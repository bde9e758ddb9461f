package dev.troupe.reports.outcome;

import static dev.troupe.harness.support.Tooling.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.checkers.CheckResult;
import java.util.Optional;

/**
 * The result of a scenario.
 *
 * @param scenario the script's name
 * @param world {@code cluster} or {@code sim}
 * @param seed seeds the clients, and in the simulation everything else
 * @param pattern the pattern's result
 * @param twin the naive twin's result, if the script has a twin
 * @param report the path of the HTML report; {@code ""} if none was written
 * @param subject what was checked, in reports: {@code pattern} or {@code application}
 */
public record Outcome(
    String scenario,
    String world,
    long seed,
    RunResult pattern,
    Optional<RunResult> twin,
    String report,
    String subject) {

  /** The pattern holds, all conditions were reached, and the twin, if there is one, broke. */
  public static final int HOLDS = 0;

  /** The pattern is broken. */
  public static final int BROKEN = 1;

  /** A condition was not reached, a check saw too little, or the twin did not break. */
  public static final int INCONCLUSIVE = 3;

  /** Creates the outcome of a pattern. */
  public Outcome(
      String scenario,
      String world,
      long seed,
      RunResult pattern,
      Optional<RunResult> twin,
      String report) {
    this(scenario, world, seed, pattern, twin, report, "pattern");
  }

  /** Returns the exit code of the process. */
  public int exitCode() {
    return switch (pattern.verdict()) {
      case BROKEN -> BROKEN;
      case INCONCLUSIVE -> INCONCLUSIVE;
      case HOLDS ->
          twin.isEmpty() || twin.get().verdict() == RunVerdict.BROKEN ? HOLDS : INCONCLUSIVE;
    };
  }

  /** Returns the conclusion in one sentence. */
  public String conclusion() {
    return switch (exitCode()) {
      case HOLDS ->
          twin.isPresent()
              ? "The pattern holds where the naive twin breaks."
              : "The %s holds.".formatted(subject);
      case BROKEN -> "The %s is broken.".formatted(subject);
      default ->
          pattern.verdict() == RunVerdict.HOLDS
              ? "Inconclusive: the twin did not break, so this run shows nothing."
              : "Inconclusive: this run does not show whether the %s holds.".formatted(subject);
    };
  }

  /**
   * Returns indented JSON that ends in a line feed: {@code {"scenario", "world", "seed", "pattern":
   * {"verdict": "holds|broken|inconclusive", "checks": [{"name", "verdict", "detail"}], "reached":
   * {name: count}, "figures": {...}}, "twin": {same}, "report": path}}. A check's verdict is {@code
   * holds}, {@code broken} or {@code unknown}. The field {@code twin} is absent if there is no
   * twin. In the simulation, each side has the hash of its {@code trace}, and the top level repeats
   * the pattern's.
   */
  public String toJson() {
    return json().toPrettyString() + "\n";
  }

  /** Returns the same JSON on one line. */
  public String toJsonLine() {
    return json() + "\n";
  }

  private ObjectNode json() {
    ObjectNode node = JSON.createObjectNode();
    node.put("scenario", scenario).put("world", world).put("seed", seed);
    node.set("pattern", judged(pattern));
    twin.ifPresent(side -> node.set("twin", judged(side)));
    node.put("report", report);
    pattern.trace().ifPresent(hash -> node.put("trace", hash));
    return node;
  }

  private static ObjectNode judged(RunResult side) {
    ObjectNode node = JSON.createObjectNode();
    node.put("verdict", side.verdict().label());
    ArrayNode checks = node.putArray("checks");
    for (CheckResult check : side.checks()) {
      checks
          .addObject()
          .put("name", check.name())
          .put("verdict", check.verdict().label())
          .put("detail", check.detail());
    }
    node.set("reached", JSON.valueToTree(side.reached()));
    node.set("figures", JSON.valueToTree(side.figures()));
    side.trace().ifPresent(hash -> node.put("trace", hash));
    return node;
  }
}
