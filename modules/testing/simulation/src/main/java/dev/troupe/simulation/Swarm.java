package dev.troupe.simulation;

import dev.troupe.simulation.kernel.Seeds;
import dev.troupe.simulation.network.Latency;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Chooses the faults, workload features and limits of one seed. Runs that each leave out a random
 * part of the features find more bugs than runs that always use all of them, because features mask
 * each other (Groce et al., "Swarm Testing", ISSTA 2012).
 *
 * <pre>{@code
 * var swarm = Swarm.of(seed);
 * var world = Simulation.seeded(seed).config("app.page-size = " + swarm.pick("page size", 2, 100));
 * try (var sim = world.nodes(3, App::create).start()) {
 *   swarm.injectFaults(sim, Nemesis.chaos(), EnumSet.allOf(EnvironmentFault.class));
 *   sim.runUntilFaultsEnd();
 * }
 * }</pre>
 *
 * <p>Each choice depends only on the seed and its name, so adding or excluding one changes no
 * other. A failure in a {@link Sweep} prints the choices. To find out which of them it needs,
 * replay it with {@code -Dtroupe.swarm.without=BIT_ROT,long-keys}. A sweep fails if that property
 * names something that is neither a fault nor a feature of its seeds.
 */
public final class Swarm {

  static final String WITHOUT = "troupe.swarm.without";

  /** {@link Fault#POWER_CUT} is an alias, so its {@code name()} differs. */
  private static final String POWER_CUT = "POWER_CUT";

  private final Seeds seeds;
  private final SortedSet<String> excluded = new TreeSet<>();
  private final SortedSet<String> features = new TreeSet<>();
  private final SortedSet<String> enabled = new TreeSet<>();
  private final Map<String, Object> values = new TreeMap<>();

  private Swarm(long seed) {
    seeds = new Seeds(seed);
    excludedByProperty().forEach(this::without);
  }

  /** Returns the choices of this seed. */
  public static Swarm of(long seed) {
    var swarm = new Swarm(seed);
    Attempt.current(seed).swarms().add(swarm);
    return swarm;
  }

  /** Turns features or faults off, by name. Call it before they are chosen. */
  public Swarm without(String... names) {
    excluded.addAll(Arrays.asList(names));
    if (excluded.contains(POWER_CUT)) {
      excluded.add(Fault.POWER_CUT.name());
    }
    return this;
  }

  /** Returns whether a feature is on. It is on in half of all seeds. */
  public boolean enabled(String feature) {
    return enabled(feature, 0.5);
  }

  /** Returns whether a feature is on. It is on in this fraction of all seeds. */
  public boolean enabled(String feature, double probability) {
    features.add(feature);
    boolean on = random(feature).nextDouble() < probability && !excluded.contains(feature);
    if (on) {
      enabled.add(feature);
    }
    return on;
  }

  /** Chooses one of the values. */
  @SafeVarargs
  public final <T> T pick(String name, T... choices) {
    return chosen(name, choices[random(name).nextInt(choices.length)]);
  }

  /** Chooses a number from {@code min} to {@code max}, both included. */
  public int between(String name, int min, int max) {
    return chosen(name, (int) random(name).nextLong(min, max + 1L));
  }

  /**
   * Chooses a duration from {@code min} to {@code max} in whole milliseconds, for a timeout or an
   * interval. Each order of magnitude is equally likely.
   *
   * @throws IllegalArgumentException if {@code min} is below 1 ms or above {@code max}
   */
  @API(status = API.Status.EXPERIMENTAL)
  public Duration between(String name, Duration min, Duration max) {
    if (min.toMillis() < 1 || min.compareTo(max) > 0) {
      throw new IllegalArgumentException(
          "'%s' cannot be between %s and %s: give at least 1 ms, and the smaller first"
              .formatted(name, min, max));
    }
    double ratio = (double) max.toMillis() / min.toMillis();
    double millis = min.toMillis() * StrictMath.pow(ratio, random(name).nextDouble());
    return chosen(name, Duration.ofMillis(Math.round(millis)));
  }

  /**
   * Gives a simulation this seed's mean latencies: from 1 to 50 ms for the network, and from 1 to
   * 100 ms for an fsync. A race that is too narrow on fast hardware becomes likely in some seeds.
   * Call it after the builder's {@code links} and {@code disks}, whose other settings it keeps.
   */
  @API(status = API.Status.EXPERIMENTAL)
  public SimulationBuilder varyTiming(SimulationBuilder world) {
    return world
        .links(world.links.withLatency(latency("network latency", Duration.ofMillis(50))))
        .disks(world.disks.withForce(latency("fsync latency", Duration.ofMillis(100))));
  }

  private Latency latency(String name, Duration maxMean) {
    Duration mean = between(name, Duration.ofMillis(1), maxMean);
    return Latency.exponential(mean.dividedBy(2), mean);
  }

  /** Returns a new stream of random numbers, the same one for the same seed and name. */
  public RandomGenerator random(String name) {
    return seeds.stream("swarm/" + name);
  }

  /** Returns a new generator of hostile input, the same one for the same seed and name. */
  public HostileInput input(String name) {
    return new HostileInput(random(name));
  }

  /**
   * Starts a nemesis with a random subset of its own faults and of the given ones. How large the
   * subset is varies from seed to seed: on average 15, 30 or 60 % of the kinds.
   */
  public void injectFaults(Simulation simulation, Nemesis nemesis, Set<EnvironmentFault> more) {
    EnvironmentFaultInjector.requirePossible(simulation, nemesis, more); // in every seed
    double density = pick("fault density", 0.15, 0.3, 0.6);
    var possible =
        nemesis.kinds().stream()
            .filter(kind -> simulation.registry().isCluster() || !kind.needsCluster());
    simulation.nemesis(
        new Nemesis(
            subset(Fault.class, possible.toList(), density),
            nemesis.interval(),
            nemesis.lasting(),
            nemesis.until(),
            nemesis.mostDown()),
        subset(EnvironmentFault.class, more, density));
  }

  private <E extends Enum<E>> Set<E> subset(Class<E> type, Collection<E> kinds, double density) {
    Set<E> subset = EnumSet.noneOf(type);
    kinds.stream().filter(kind -> enabled(kind.name(), density)).forEach(subset::add);
    return subset;
  }

  private <T> T chosen(String name, T value) {
    values.put(name, value);
    return value;
  }

  private static List<String> excludedByProperty() {
    return Arrays.stream(System.getProperty(WITHOUT, "").split(","))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /** Returns the names that {@link #enabled} was asked for. */
  Set<String> features() {
    return features;
  }

  /** Describes the names in the system property that are neither a fault nor such a feature. */
  static Optional<String> unknownExclusions(Set<String> features) {
    var unknown = new TreeSet<>(excludedByProperty());
    unknown.removeAll(features);
    unknown.remove(POWER_CUT);
    Stream.of(Fault.values(), EnvironmentFault.values())
        .flatMap(Stream::of)
        .forEach(kind -> unknown.remove(kind.name()));
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "-D%s names %s, which had no effect. Use the name of a fault, or one of %s"
                .formatted(WITHOUT, unknown, features));
  }

  /** Lists the choices made so far. */
  @Override
  public String toString() {
    return "Enabled: %s; chosen: %s".formatted(List.copyOf(enabled), values)
        + unknownExclusions(features).map(problem -> "; " + problem).orElse("");
  }
}
