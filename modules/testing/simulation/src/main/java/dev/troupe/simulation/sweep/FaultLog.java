package dev.troupe.simulation.sweep;

import dev.troupe.simulation.explain.FaultShrinker.Plan;
import dev.troupe.simulation.explain.Recorder;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.Loop;
import dev.troupe.simulation.kernel.RunLog;
import dev.troupe.simulation.kernel.Seeds;
import dev.troupe.simulation.kernel.World;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apiguardian.api.API;

/**
 * Gives each random fault of a run an id, such as {@code KILL-3} for the third kill that is due,
 * and leaves out those that the attempt's plan does not list. Faults make their random choices
 * before they get here, so leaving one out changes no other.
 */
@API(status = API.Status.INTERNAL)
public final class FaultLog {

  private static final long MAX_SHIFT_NANOS = 100_000_000;

  private final Loop loop;
  private final RunLog log;
  private final Seeds seeds;
  private final Optional<Plan> plan;
  private final SeedHistory history;
  private final Recorder recorder; // null unless the run is recorded
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Map<String, Optional<RandomGenerator>> rarePaths = new TreeMap<>();

  public FaultLog(
      Loop loop,
      RunLog log,
      long seed,
      Optional<Plan> plan,
      SeedHistory history,
      Recorder recorder) {
    this.loop = loop;
    this.log = log;
    this.seeds = new Seeds(seed);
    this.plan = plan;
    this.history = history;
    this.recorder = recorder;
  }

  /** Returns a random stream for choosing faults, which is the same in every schedule. */
  public RandomGenerator stream(String name) {
    return seeds.stream("faults/" + name);
  }

  /** Returns the delay of all faults in a varied schedule, which changes their phase to timers. */
  public Duration shift() {
    int schedule = plan.map(Plan::schedule).orElse(0);
    return schedule == 0
        ? Duration.ZERO
        : Duration.ofNanos(seeds.varied(schedule).stream("shift").nextLong(MAX_SHIFT_NANOS));
  }

  /** Announces a fault that is due, and returns its id unless it must be left out. */
  public Optional<String> due(String kind) {
    String id = kind + "-" + counts.merge(kind, 1, Integer::sum);
    history.dueFaults().add(id);
    boolean isPlanned = plan.map(it -> it.faults().contains(id)).orElse(true);
    return isPlanned ? Optional.of(id) : Optional.empty();
  }

  /**
   * Records that a fault had an effect.
   *
   * @param needsTimelineEntry false if a change of a process or a cut link shows it already
   */
  public void injected(String id, Supplier<String> description, boolean needsTimelineEntry) {
    String text = "";
    if (recorder != null) {
      text = "at %s: %s".formatted(seconds(Duration.ofNanos(loop.nanos())), description.get());
      if (needsTimelineEntry) {
        recorder.fault(description.get());
      }
    }
    history.injectedFaults().put(id, text);
  }

  /** Implements {@code Simulation.sometimes}. */
  public boolean takesRarePath(String name, double probability) {
    var random = rarePaths.computeIfAbsent(name, this::streamInHalfOfAllSeeds);
    if (random.isEmpty() || random.get().nextDouble() >= probability) {
      return false;
    }
    Optional<String> id = due(name.replaceAll("[^A-Za-z0-9]+", "-"));
    if (id.isPresent()) {
      Host host = loop.host();
      String text =
          "the rare path '%s' is taken%s"
              .formatted(name, host instanceof World ? "" : " on " + host.name());
      log.fault("sometimes", name);
      log.reached(name);
      injected(id.get(), () -> text, true);
    }
    return id.isPresent();
  }

  private Optional<RandomGenerator> streamInHalfOfAllSeeds(String name) {
    RandomGenerator random = stream("sometimes/" + name);
    return random.nextBoolean() ? Optional.of(random) : Optional.empty();
  }

  public static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f s", time.toNanos() / 1e9);
  }
}
