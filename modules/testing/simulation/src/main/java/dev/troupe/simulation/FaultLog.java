package dev.troupe.simulation;

import dev.troupe.simulation.explain.Recorder;
import dev.troupe.simulation.kernel.Host;
import dev.troupe.simulation.kernel.World;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Gives each random fault of a run an id, such as {@code KILL-3} for the third kill that is due,
 * and leaves out those that the attempt's plan does not list. Faults make their random choices
 * before they get here, so leaving one out changes no other.
 */
final class FaultLog {

  private static final long MAX_SHIFT_NANOS = 100_000_000;

  private final Simulation simulation;
  private final Attempt attempt;
  private final Recorder recorder; // null unless the run is recorded
  private final Map<String, Integer> counts = new TreeMap<>();
  private final Map<String, Optional<RandomGenerator>> rarePaths = new TreeMap<>();

  FaultLog(Simulation simulation, Attempt attempt, Recorder recorder) {
    this.simulation = simulation;
    this.attempt = attempt;
    this.recorder = recorder;
  }

  /** Returns the delay of all faults in a varied schedule, which changes their phase to timers. */
  Duration shift() {
    return attempt.plan().filter(plan -> plan.schedule() != 0).isPresent()
        ? Duration.ofNanos(simulation.seeds().stream("shift").nextLong(MAX_SHIFT_NANOS))
        : Duration.ZERO;
  }

  /** Announces a fault that is due, and returns its id unless it must be left out. */
  Optional<String> due(String kind) {
    String id = kind + "-" + counts.merge(kind, 1, Integer::sum);
    attempt.dueFaults().add(id);
    boolean isPlanned = attempt.plan().map(plan -> plan.faults().contains(id)).orElse(true);
    return isPlanned ? Optional.of(id) : Optional.empty();
  }

  /** Records that a fault had an effect. */
  void injected(String id, Supplier<String> description) {
    String text = "";
    if (recorder != null) {
      text = "at %s: %s".formatted(seconds(simulation.time()), description.get());
    }
    attempt.injectedFaults().put(id, text);
  }

  /** Shows a fault in the timeline whose effect is not a change of a process or a cut link. */
  void showInTimeline(Supplier<String> description) {
    if (recorder != null) {
      recorder.fault(description.get());
    }
  }

  /** Implements {@link Simulation#sometimes(String, double)}. */
  boolean takesRarePath(String name, double probability) {
    var random = rarePaths.computeIfAbsent(name, this::streamInHalfOfAllSeeds);
    if (random.isEmpty() || random.get().nextDouble() >= probability) {
      return false;
    }
    Optional<String> id = due(name.replaceAll("[^A-Za-z0-9]+", "-"));
    if (id.isPresent()) {
      Host host = simulation.loop().host();
      String text =
          "the rare path '%s' is taken%s"
              .formatted(name, host instanceof World ? "" : " on " + host.name());
      simulation.fault("sometimes", name);
      simulation.reached(name);
      injected(id.get(), () -> text);
      showInTimeline(() -> text);
    }
    return id.isPresent();
  }

  private Optional<RandomGenerator> streamInHalfOfAllSeeds(String name) {
    RandomGenerator random = simulation.context().faultStream("sometimes/" + name);
    return random.nextBoolean() ? Optional.of(random) : Optional.empty();
  }

  static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f s", time.toNanos() / 1e9);
  }
}
