package dev.troupe.scenarios.sweep;

import static dev.troupe.harness.support.Tooling.JSON;
import static dev.troupe.harness.support.Tooling.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.harness.script.Script;
import dev.troupe.harness.script.Vocabulary;
import dev.troupe.harness.world.FailureText;
import dev.troupe.reports.outcome.Outcome;
import dev.troupe.scenarios.JobRegistry;
import dev.troupe.scenarios.RunChecker;
import dev.troupe.workload.Driver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The combined result of a sweep.
 *
 * <p>The pattern holds with a seed if all its checks hold. A random fault can remove the target of
 * a scripted fault or keep a {@code reached} condition from occurring. Such a seed still counts as
 * holding, but each condition must be reached by at least one seed. So must each fault of a user's
 * workload be injected, because the parser cannot check the names of its triggers.
 */
public final class SweepOutcome {

  private final Script script;
  private final Map<String, Integer> reached = new LinkedHashMap<>();
  private final SortedMap<Long, String> broken = new TreeMap<>();
  private final SortedMap<Long, String> unknown = new TreeMap<>();
  private final List<String> neverInjected = new ArrayList<>();
  private int seeds;
  private int missed;
  private int twinBroken;
  private boolean hasCalmFailure;

  /** Creates an outcome without any seeds. */
  public SweepOutcome(Script script) {
    this.script = script;
    script.reached().forEach(name -> reached.put(name, 0));
    if (Vocabulary.isClass(script.workload().kind())) {
      script.faults().forEach(it -> neverInjected.add(it.text()));
    }
  }

  /** Counts a seed: its outcome as JSON, or {@code {"seed", "defect"}}. */
  public void add(JsonNode outcome) {
    seeds++;
    long seed = outcome.path("seed").asLong();
    if (outcome.has("defect")) {
      broken.put(seed, "the simulation stopped: " + outcome.path("defect").asText());
      return;
    }
    JsonNode pattern = outcome.path("pattern");
    var notInjected = new StringBuilder();
    for (JsonNode check : pattern.path("checks")) {
      if (check.path("name").asText().equals(RunChecker.FAULTS_INJECTED)) {
        missed++;
        notInjected.append(check.path("detail").asText());
        continue;
      }
      String name = check.path("name").asText();
      String text = name + ": " + check.path("detail").asText();
      switch (check.path("verdict").asText()) {
        case "holds" -> {}
        case "broken" -> broken.putIfAbsent(seed, text);
        // The check of the recovery says what was awaited; an earlier one, only that time ran out.
        default ->
            unknown.merge(seed, text, (first, next) -> name.equals(Driver.RECOVERS) ? next : first);
      }
    }
    neverInjected.removeIf(it -> notInjected.indexOf(it + ": ") < 0);
    unknown.keySet().removeAll(broken.keySet());
    reached.replaceAll(
        (name, count) -> count + (pattern.path("reached").path(name).asLong() > 0 ? 1 : 0));
    twinBroken += outcome.path("twin").path("verdict").asText().equals("broken") ? 1 : 0;
  }

  /** Records the failure of the run without faults, which is none of the counted seeds. */
  void addCalmFailure(String detail) {
    hasCalmFailure = true;
    broken.put(JobRegistry.CALM_SEED, FailureText.CHECK + ": " + detail);
  }

  /** Returns the number of seeds run so far. */
  public int seeds() {
    return seeds;
  }

  /** Returns the number of seeds with which the twin broke. */
  public int twinBroken() {
    return twinBroken;
  }

  /** Returns the seeds that broke the pattern or stopped the simulation, with the reasons. */
  public SortedMap<Long, String> broken() {
    return broken;
  }

  /** Returns the inconclusive seeds, with the reasons. */
  public SortedMap<Long, String> unknown() {
    return unknown;
  }

  /** Returns the number of seeds with which the pattern held. */
  public int held() {
    return seeds - broken.size() - unknown.size() + (hasCalmFailure ? 1 : 0);
  }

  /** Returns the number of seeds with which a scripted fault could not be injected. */
  public int missed() {
    return missed;
  }

  /** Returns, for each condition, the number of seeds that reached it. */
  public Map<String, Integer> reached() {
    return reached;
  }

  /** Returns an exit code of {@link Outcome}. One broken seed breaks the pattern. */
  public int exitCode() {
    if (!broken.isEmpty()) {
      return Outcome.BROKEN;
    }
    return gaps().isEmpty() ? Outcome.HOLDS : Outcome.INCONCLUSIVE;
  }

  /** Returns the reasons why a sweep without a broken seed is inconclusive; empty if it is not. */
  public List<String> gaps() {
    var gaps = new ArrayList<String>();
    if (!unknown.isEmpty()) {
      gaps.add("a check could not decide in %d of %d seeds".formatted(unknown.size(), seeds));
    }
    reached.forEach(
        (condition, count) -> {
          if (count == 0) {
            gaps.add("no seed reached " + condition);
          }
        });
    neverInjected.forEach(it -> gaps.add("no seed injected the fault '%s'".formatted(it)));
    if (script.twin().isPresent() && twinBroken == 0) {
      gaps.add("no seed broke the twin");
    }
    return gaps;
  }

  /**
   * Returns the outcome as JSON: {@code {"scenario", "world", "seeds", "swarm", "pattern":
   * {"holds", "broken": {seed: why}, "unknown": {seed: why}, "faults-missed", "reached": {name:
   * seeds}}, "twin": {"broken"}, "seconds", "seeds-per-second", "results": path}}.
   */
  public String toJson(boolean swarm, Duration took, Path results) {
    ObjectNode json = object();
    json.put("scenario", script.name()).put("world", "sim").put("seeds", seeds).put("swarm", swarm);
    ObjectNode pattern = json.putObject("pattern").put("holds", held());
    pattern.set("broken", JSON.valueToTree(broken));
    pattern.set("unknown", JSON.valueToTree(unknown));
    pattern.put("faults-missed", missed);
    pattern.set("reached", JSON.valueToTree(reached));
    script.twin().ifPresent(twin -> json.putObject("twin").put("broken", twinBroken));
    json.put("seconds", took.toMillis() / 1e3).put("seeds-per-second", perSecond(took));
    json.put("results", results.toString());
    return json.toPrettyString() + "\n";
  }

  /** Returns seeds per second, rounded to one decimal. */
  public double perSecond(Duration took) {
    return Math.round(seeds * 1e10 / Math.max(1, took.toNanos())) / 10.0;
  }
}
