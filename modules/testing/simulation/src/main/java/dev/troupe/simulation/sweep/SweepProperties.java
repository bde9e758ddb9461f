package dev.troupe.simulation.sweep;

import dev.troupe.simulation.explain.FaultShrinker.Plan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** The system properties that replay a seed, and that control explanations and threads. */
@API(status = API.Status.INTERNAL)
public final class SweepProperties {

  public static final String SEED = "troupe.seed";
  public static final String FAULTS = "troupe.faults";
  public static final String SHRINK_RUNS = "troupe.shrink-runs";
  public static final String CHECKS = "troupe.simulation.checks";
  private static final String SCHEDULE = "troupe.schedule";
  private static final String BREAK_AT = "troupe.break-at";
  private static final String EXPLAIN = "troupe.explain";
  private static final String THREADS = "troupe.threads";
  private static final String NONE = "none";
  private static final int DEFAULT_SHRINK_RUNS = 100;

  private SweepProperties() {}

  /** Returns the only seed to run. */
  public static Optional<Long> seed() {
    Optional<String> text =
        Optional.ofNullable(System.getProperty(SEED)).filter(it -> !it.isEmpty());
    Optional<Long> seed = text.map(it -> Long.getLong(SEED));
    require(text.isEmpty() || seed.isPresent(), SEED, "is not a seed: give a whole number");
    for (String property : List.of(FAULTS, BREAK_AT)) {
      require(seed.isPresent(), property, "applies to one seed: add -D" + SEED + "=N");
    }
    return seed;
  }

  /** Returns the shrunk run to replay. */
  public static Optional<Plan> plan() {
    String faults = System.getProperty(FAULTS);
    require(faults != null, SCHEDULE, "applies to a shrunk run: add its -D" + FAULTS);
    return Optional.ofNullable(faults)
        .map(ids -> ids.equals(NONE) ? List.<String>of() : List.of(ids.split(",")))
        .map(ids -> new Plan(ids, (int) number(SCHEDULE, 0)));
  }

  /** Returns the flags that replay a seed with a plan. */
  public static String flags(long seed, Optional<Plan> plan) {
    return "-D" + SEED + "=" + seed + plan.map(SweepProperties::flags).orElse("");
  }

  private static String flags(Plan plan) {
    String faults = plan.faults().isEmpty() ? NONE : String.join(",", plan.faults());
    String schedule = plan.schedule() == 0 ? "" : " -D" + SCHEDULE + "=" + plan.schedule();
    return " -D" + FAULTS + "=" + faults + schedule;
  }

  /** Returns the flags that change what a seed does, and which a replay therefore needs too. */
  public static String inheritedFlags() {
    return System.getProperties().stringPropertyNames().stream()
        .filter(it -> it.startsWith("troupe.swarm.") || it.equals(CHECKS))
        .sorted(Comparator.reverseOrder())
        .map(property -> " -D%s='%s'".formatted(property, System.getProperty(property)))
        .collect(Collectors.joining());
  }

  /** Returns the step before which a debugger stops, or 0. */
  public static long breakAt() {
    return number(BREAK_AT, 0);
  }

  public static long shrinkRuns() {
    return number(SHRINK_RUNS, DEFAULT_SHRINK_RUNS);
  }

  public static boolean explains() {
    String value = System.getProperty(EXPLAIN, "on");
    require(value.equals("on") || value.equals("off"), EXPLAIN, "is neither on nor off");
    return value.equals("on");
  }

  public static int threads() {
    String value = System.getProperty(THREADS, "1");
    require(
        value.matches("all|[1-9]\\d{0,3}"),
        THREADS,
        "is not a number of threads: give one such as 4, or all for one per core");
    return value.equals("all")
        ? Runtime.getRuntime().availableProcessors()
        : Integer.parseInt(value);
  }

  private static long number(String property, long otherwise) {
    String value = System.getProperty(property, Long.toString(otherwise));
    require(value.matches("\\d{1,12}"), property, "is not a count: give a whole number from 0");
    return Long.parseLong(value);
  }

  /** Rejects a property that is set although the condition is false. */
  private static void require(boolean condition, String property, String problem) {
    String value = System.getProperty(property);
    if (!condition && value != null) {
      throw new IllegalArgumentException("-D%s=%s %s".formatted(property, value, problem));
    }
  }
}
